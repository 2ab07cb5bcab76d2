//! Starts the lesson page.

use lockscope_web::{WORKBENCH_CHUNK, WorkbenchChunk};

/// A release moves all code that only this function reaches into the workbench's chunk.
#[cfg(feature = "chunks")]
#[wasm_split_helpers::wasm_split(workbench, fallible)]
fn workbench() -> Result<&'static WorkbenchChunk, wasm_split_helpers::SplitLoaderError> {
    Ok(&WORKBENCH_CHUNK)
}

#[cfg(not(feature = "chunks"))]
async fn workbench() -> Result<&'static WorkbenchChunk, std::convert::Infallible> {
    Ok(&WORKBENCH_CHUNK)
}

fn main() {
    lockscope_web::start(|| Box::pin(async { workbench().await.ok() }));
}
