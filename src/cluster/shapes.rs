//! The shapes that only some systems have: queues, groups of servers, votes, sessions, tables,
//! timers and sagas.
//!
//! The first lesson needs none of them. So in the page of a release they are a chunk, which loads with
//! the first system that is one. The rest of this package reaches them only through [`Shapes`].

use lockscope_core::systems::NotLoaded;
use lockscope_narrate::SharedTerms;

use crate::markup::ShapePainters;
use crate::scene::ShapeReaders;

/// The entry points of the chunk.
pub(crate) struct Shapes {
    pub readers: ShapeReaders,
    pub painters: ShapePainters,
    unpack_terms: fn(&str) -> SharedTerms,
}

static SHAPES: Shapes = Shapes {
    readers: ShapeReaders::ALL,
    painters: ShapePainters::ALL,
    unpack_terms: SharedTerms::unpack,
};

#[cfg(feature = "chunks")]
thread_local! {
    static LOADED: std::cell::Cell<Option<&'static Shapes>> = const { std::cell::Cell::new(None) };
}

#[cfg(feature = "chunks")]
#[wasm_split_helpers::wasm_split(shapes, fallible)]
fn download() -> Result<&'static Shapes, wasm_split_helpers::SplitLoaderError> {
    Ok(&SHAPES)
}

/// Unpacks a packed lesson's terms. The code for this is in the shapes'
/// chunk, which is loaded first.
///
/// # Errors
/// The chunk could not be downloaded.
pub async fn load_story_terms(packed: &str) -> Result<SharedTerms, NotLoaded> {
    if !packed.contains(SharedTerms::KEY) {
        return Ok(SharedTerms::default());
    }
    load_shapes().await?;
    Ok(loaded().map(|shapes| (shapes.unpack_terms)(packed)).unwrap_or_default())
}

/// Whether the shapes have loaded.
pub fn has_shapes() -> bool {
    loaded().is_some()
}

/// Loads the shapes. A build without chunks has them already.
///
/// # Errors
/// Their chunk did not arrive.
pub async fn load_shapes() -> Result<(), NotLoaded> {
    #[cfg(feature = "chunks")]
    LOADED.set(Some(download().await.map_err(|_| NotLoaded)?));
    Ok(())
}

#[cfg(feature = "chunks")]
pub(crate) fn loaded() -> Option<&'static Shapes> {
    LOADED.get()
}

#[cfg(not(feature = "chunks"))]
pub(crate) fn loaded() -> Option<&'static Shapes> {
    Some(&SHAPES)
}
