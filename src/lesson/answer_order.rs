//! Shuffles the answers of a prediction, so that an answer's place does not give it away.

use super::model::Lesson;

impl Lesson {
    /// The indices of a prediction's answers, in the order in which to show them. The order depends
    /// only on the file, so a whole class and its hand-outs agree.
    pub fn answer_order(&self, question: usize) -> Vec<usize> {
        let Some(prediction) = self.predictions.get(question) else { return Vec::new() };
        let key = self.id.bytes().chain(*b":").chain(prediction.id.bytes());
        let mut random =
            key.fold(mix(self.scenario.seed), |state, byte| mix(state ^ u64::from(byte)));
        let mut order: Vec<usize> = (0..prediction.answers.len()).collect();
        for last in (1..order.len()).rev() {
            random = mix(random);
            order.swap(last, (random % (last as u64 + 1)) as usize);
        }
        order
    }
}

/// One step of SplitMix64.
fn mix(state: u64) -> u64 {
    let z = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
