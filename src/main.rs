//! The entry point: starts the page on wasm32, and the command line on all other targets.

#[cfg(target_arch = "wasm32")]
fn main() {
    lockscope::ui::start();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    lockscope::cli::main()
}
