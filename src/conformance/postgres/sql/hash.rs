//! PostgreSQL's hash of a text, which applications use to turn a name into an advisory key.

/// `hashtextextended` on a little-endian machine: a variant of Bob Jenkins's lookup3. With seed 0,
/// the lower half is `hashtext`.
pub fn hash_text(text: &str, seed: i64) -> i64 {
    let mut state = [(0x9e37_79b9_u32 + 3_923_095).wrapping_add(text.len() as u32); 3];
    if seed != 0 {
        add(&mut state, &seed.rotate_left(32).to_le_bytes());
        mix(&mut state);
    }
    let (blocks, tail) = text.as_bytes().as_chunks::<12>();
    for block in blocks {
        add(&mut state, block);
        mix(&mut state);
    }
    // The last block leaves the lowest byte of its third word empty.
    let (first, third) = tail.split_at(tail.len().min(8));
    add(&mut state, &[first, &[0], third].concat());
    for (round, bits) in [14, 11, 25, 16, 4, 14, 24].into_iter().enumerate() {
        let (target, source) = ((round + 2) % 3, state[(round + 1) % 3]);
        state[target] = (state[target] ^ source).wrapping_sub(source.rotate_left(bits));
    }
    (i64::from(state[1]) << 32) | i64::from(state[2])
}

fn add(state: &mut [u32; 3], bytes: &[u8]) {
    for (index, byte) in bytes.iter().enumerate() {
        state[index / 4] = state[index / 4].wrapping_add(u32::from(*byte) << (index % 4 * 8));
    }
}

fn mix(state: &mut [u32; 3]) {
    for (round, bits) in [4, 6, 8, 16, 19, 4].into_iter().enumerate() {
        let [a, b, c] = [round % 3, (round + 1) % 3, (round + 2) % 3];
        state[a] = state[a].wrapping_sub(state[c]) ^ state[c].rotate_left(bits);
        state[c] = state[c].wrapping_add(state[b]);
    }
}
