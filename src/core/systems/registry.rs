//! The list of systems. In the browser each one is a chunk, which loads with its first lesson.

#[cfg(target_arch = "wasm32")]
use std::cell::RefCell;

#[cfg(target_arch = "wasm32")]
use wasm_split_helpers::{SplitLoaderError, wasm_split};

use super::system::System;
use super::{etcd, kafka, lease, postgres, records, redis, zookeeper};

/// Declares the systems. A chunk has the name of its system.
macro_rules! systems {
    ($($name:ident => $system:expr,)*) => {
        /// The first lesson uses the lease service, so that system needs no chunk.
        fn all() -> Vec<&'static dyn System> {
            vec![&lease::Lease, $(&$system),*]
        }

        $(
            #[cfg(target_arch = "wasm32")]
            #[wasm_split($name, fallible)]
            fn $name() -> Result<&'static dyn System, SplitLoaderError> {
                Ok(&$system)
            }
        )*

        #[cfg(target_arch = "wasm32")]
        async fn chunk(name: &str) -> Option<Result<&'static dyn System, SplitLoaderError>> {
            match name {
                $(stringify!($name) => Some($name().await),)*
                _ => None,
            }
        }

        #[cfg(test)]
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

#[cfg(target_arch = "wasm32")]
thread_local! {
    static LOADED: RefCell<Vec<&'static dyn System>> = RefCell::new(vec![&lease::Lease]);
}

/// The available systems.
#[derive(Clone)]
pub struct Registry {
    systems: Vec<&'static dyn System>,
}

impl Registry {
    /// All built-in systems.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn standard() -> Registry {
        Registry { systems: all() }
    }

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

    /// All systems, in order.
    pub fn iter(&self) -> impl Iterator<Item = &'static dyn System> + '_ {
        self.systems.iter().copied()
    }
}

#[cfg(target_arch = "wasm32")]
impl Registry {
    /// The built-in systems that have loaded.
    pub fn standard() -> Registry {
        Registry { systems: LOADED.with_borrow(Vec::clone) }
    }

    /// Loads the system with this name. The compiler of scenarios reports an unknown name.
    ///
    /// # Errors
    /// The system's chunk did not arrive.
    pub async fn load(name: &str) -> Result<(), SplitLoaderError> {
        if Registry::standard().find(name).is_none()
            && let Some(system) = chunk(name).await.transpose()?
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
