//! The list of systems. In the page of a release each one is a chunk, which loads with its first lesson.

use super::system::System;
use super::{etcd, kafka, lease, postgres, records, redis, zookeeper};

/// Declares the systems. A chunk has the name of its system.
macro_rules! systems {
    ($($name:ident => $system:expr,)*) => {
        /// The first lesson uses the lease service, so that system needs no chunk.
        fn all() -> Vec<&'static dyn System> {
            vec![&lease::Lease, $(&$system),*]
        }

        #[cfg(feature = "chunks")]
        async fn chunk(name: &str) -> Result<Option<&'static dyn System>, NotLoaded> {
            $(
                #[wasm_split_helpers::wasm_split($name, fallible)]
                fn $name() -> Result<&'static dyn System, wasm_split_helpers::SplitLoaderError> {
                    Ok(&$system)
                }
            )*
            match name {
                $(stringify!($name) => $name().await.map(Some).map_err(|_| NotLoaded),)*
                _ => Ok(None),
            }
        }

        const CHUNKS: &[&str] = &[$(stringify!($name)),*];
    };
}

// Append new systems, because the schema lists them in this order.
systems! {
    redis => redis::Redis,
    redlock => redis::Redlock,
    zookeeper => zookeeper::ZooKeeper,
    postgres => postgres::Postgres,
    kafka => kafka::Kafka,
    etcd => etcd::Etcd,
    kubernetes => records::Kubernetes,
    dynamodb => records::DynamoDb,
}

/// The available systems.
#[derive(Clone)]
pub struct Registry {
    systems: Vec<&'static dyn System>,
}

/// A system's chunk did not arrive.
#[derive(Clone, Copy, Debug)]
pub struct NotLoaded;

impl Registry {
    /// Adds a system.
    #[must_use]
    pub fn with(mut self, system: &'static dyn System) -> Registry {
        self.systems.push(system);
        self
    }

    /// The system with this name.
    pub fn find(&self, name: &str) -> Option<&'static dyn System> {
        self.systems.iter().copied().find(|s| s.name() == name)
    }

    /// Whether the page of a release loads this system on demand.
    pub fn is_chunk(name: &str) -> bool {
        CHUNKS.contains(&name)
    }

    /// All systems, in order.
    pub fn iter(&self) -> impl Iterator<Item = &'static dyn System> + '_ {
        self.systems.iter().copied()
    }
}

#[cfg(not(feature = "chunks"))]
impl Registry {
    /// All built-in systems.
    pub fn standard() -> Registry {
        Registry { systems: all() }
    }

    /// Does nothing, because a build without chunks has every system.
    pub async fn load(_name: &str) -> Result<(), NotLoaded> {
        Ok(())
    }

    /// Does nothing, because a build without chunks has every system.
    pub fn link_all() {}
}

#[cfg(feature = "chunks")]
thread_local! {
    static LOADED: std::cell::RefCell<Vec<&'static dyn System>> =
        std::cell::RefCell::new(vec![&lease::Lease]);
}

#[cfg(feature = "chunks")]
impl Registry {
    /// The built-in systems that have loaded.
    pub fn standard() -> Registry {
        Registry { systems: LOADED.with_borrow(Vec::clone) }
    }

    /// Loads the system with this name. The compiler of scenarios reports an unknown name.
    ///
    /// # Errors
    /// The system's chunk did not arrive.
    pub async fn load(name: &str) -> Result<(), NotLoaded> {
        if Registry::standard().find(name).is_none()
            && let Some(system) = chunk(name).await?
        {
            LOADED.with_borrow_mut(|loaded| loaded.push(system));
        }
        Ok(())
    }

    /// Makes all systems a part of the calling module, for a module that has no chunks.
    pub fn link_all() {
        LOADED.set(all());
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_chunk_has_the_name_of_its_system() {
        let names: Vec<_> = super::all().iter().skip(1).map(|system| system.name()).collect();
        assert_eq!(names, super::CHUNKS);
    }
}
