//! The entry point: starts the page on wasm32, and the command line on all other targets.

#[cfg(target_arch = "wasm32")]
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The workbench's chunk. It is declared here, because the file reader would contain a chunk of the
/// library.
#[cfg(target_arch = "wasm32")]
#[wasm_split(workbench, fallible)]
fn workbench() -> Result<&'static lockscope::ui::WorkbenchChunk, SplitLoaderError> {
    Ok(&lockscope::ui::WORKBENCH_CHUNK)
}

#[cfg(target_arch = "wasm32")]
fn main() {
    lockscope::ui::start(|| Box::pin(async { workbench().await.ok() }));
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    // `build.rs` explains where the bundle comes from.
    lockscope::cli::main(include_bytes!(env!("LOCKSCOPE_BUNDLE")))
}
