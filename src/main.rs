//! The program `lockscope`.

fn main() -> std::process::ExitCode {
    // `build.rs` explains where the bundle comes from.
    lockscope_cli::main(include_bytes!(env!("LOCKSCOPE_BUNDLE")))
}
