//! Starts the page.

use lockscope_web::{
    PLAYGROUND_CHUNK, PlaygroundChunk, STORY_CHUNK, StoryChunk, WORKBENCH_CHUNK, WorkbenchChunk,
};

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

chunk!(story, StoryChunk, STORY_CHUNK);
chunk!(playground, PlaygroundChunk, PLAYGROUND_CHUNK);
chunk!(workbench, WorkbenchChunk, WORKBENCH_CHUNK);

fn main() {
    lockscope_web::start_in_chunks(
        || Box::pin(async { story().await.ok() }),
        || Box::pin(async { workbench().await.ok() }),
        || Box::pin(async { playground().await.ok() }),
    );
}
