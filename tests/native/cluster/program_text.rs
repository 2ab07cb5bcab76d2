//! Comments and spacing in a program change no picture and no caption.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::run::{ClientSpec, Run};
use lockscope_core::sim::Micros;
use lockscope_diagram::{StoryLayout, layout_story};
use lockscope_lesson::Lesson;

use crate::support::{Draws, cases, lessons};

/// Each of these would mislead a picture that searches a program's text.
const COMMENTS: [&str; 6] = [
    "write balance = 0 if version == 3",
    "acquire, then release",
    "read balance",
    "insert into payments set id = 7",
    "SET lock me NX PX 100 fence token",
    "done:",
];

/// The same lines with comments after them, and other spaces between their words.
fn reworded(lines: &mut [String], draws: &mut Draws) {
    for line in lines.iter_mut().filter(|line| !line.contains(['#', '"'])) {
        let gap = ["  ", " \t", "   "][draws.up_to(2) as usize];
        let comment = COMMENTS[draws.up_to(COMMENTS.len() as u64 - 1) as usize];
        *line = format!(" {}{gap} # {comment}", line.replace(' ', gap));
    }
}

fn reword(client: &mut ClientSpec, draws: &mut Draws) {
    reworded(&mut client.program, draws);
    for task in client.tasks.values_mut().chain(client.on.values_mut()) {
        reworded(task, draws);
    }
}

/// The sequence diagram, and the cluster with its caption at some moments.
fn pictures(lesson: &Lesson, variant: &str) -> Vec<String> {
    let mut compiled = lesson.compile(variant, &[]).expect("it compiles");
    let plan = Rc::make_mut(&mut compiled.plan);
    plan.until = plan.until.min(Micros::from_secs(20));
    let cluster = Cluster::of(Rc::new(Run::of(compiled)));
    let run = cluster.run();
    let size = StoryLayout { width: 896, height: 630, tokens: true, told: Vec::new() };
    let moments = (1..=6).map(|sixth| {
        let moment = Moment::of_event(run, (run.record.events.len() as u32 - 1) * sixth / 6);
        format!("{:?} {:?}", cluster.picture(moment, &Options::default()), cluster.caption(moment))
    });
    moments.chain([format!("{:?}", layout_story(run, &size))]).collect()
}

#[test]
#[ignore = "long"]
fn comments_and_spacing_change_no_picture() {
    let mut draws = Draws::new(1);
    for lesson in lessons().into_iter().chain(cases()) {
        let mut other = lesson.clone();
        let own = other.variants.iter_mut().flat_map(|variant| variant.clients.values_mut());
        other
            .scenario
            .clients
            .values_mut()
            .chain(own)
            .for_each(|client| reword(client, &mut draws));
        for variant in lesson.variants.iter().step_by(3) {
            let [plain, commented] = [&lesson, &other].map(|own| pictures(own, &variant.name));
            for (plain, commented) in plain.iter().zip(&commented) {
                let same = plain.chars().zip(commented.chars()).take_while(|(a, b)| a == b).count();
                let near = |text: &str| {
                    String::from_iter(text.chars().skip(same.saturating_sub(60)).take(140))
                };
                assert_eq!(near(plain), near(commented), "{}, {}", lesson.id, variant.name);
            }
        }
    }
}
