//! Starts the page.

use lockscope_web::{
    OPENING_CHUNK, OpeningChunk, PLAYGROUND_CHUNK, PlaygroundChunk, SAVED_WORK_CHUNK,
    SavedWorkChunk, TIMING_CHUNK, TimingChunk, WORKBENCH_CHUNK, WorkbenchChunk,
};

// Only release builds are split into chunks, and only they need the faster allocator.
#[cfg(feature = "chunks")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Defines the function that downloads a chunk. A release moves all code that only it reaches there.
macro_rules! chunk {
    ($name:ident, $kind:ty, $entry:expr) => {
        #[cfg(feature = "chunks")]
        #[wasm_split_helpers::wasm_split($name, fallible)]
        fn $name() -> Result<&'static $kind, wasm_split_helpers::SplitLoaderError> {
            Ok(&$entry)
        }

        #[cfg(not(feature = "chunks"))]
        async fn $name() -> Result<&'static $kind, std::convert::Infallible> {
            Ok(&$entry)
        }
    };
}

chunk!(opening, OpeningChunk, OPENING_CHUNK);
chunk!(playground, PlaygroundChunk, PLAYGROUND_CHUNK);
chunk!(saved_work, SavedWorkChunk, SAVED_WORK_CHUNK);
chunk!(timing, TimingChunk, TIMING_CHUNK);
chunk!(workbench, WorkbenchChunk, WORKBENCH_CHUNK);

fn main() {
    lockscope_web::start(
        || Box::pin(async { workbench().await.ok() }),
        || Box::pin(async { opening().await.ok() }),
        || Box::pin(async { playground().await.ok() }),
        || Box::pin(async { saved_work().await.ok() }),
        || Box::pin(async { timing().await.ok() }),
    );
}
