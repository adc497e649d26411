//! New customers arrive while commits are lost. Each needs a case number from the supply that its instance keeps.

use super::actors::{self, FAULTY};
use super::world::World;
use crate::harness::draft;
use futures::future::{join, join_all};
use messages::conversations::threads::Details;
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::{Error, Result, Tx, args, transact};
use std::sync::atomic::Ordering;
use tokio::time::Instant;

const AT_ONCE: usize = 4;

pub async fn run_all(world: &World) {
    let until = Instant::now() + FAULTY;
    world.server.has_faults.store(true, Ordering::Relaxed);
    let arrivals = join_all((0..AT_ONCE).map(|line| arrive(world, line, until)));
    let (counts, ()) = join(arrivals, actors::faults(world, until)).await;
    let customers = i64::try_from(counts.into_iter().sum::<usize>()).unwrap();
    let cases = world.server.read("SELECT COUNT(*), COUNT(DISTINCT number) FROM support_case", args![]);
    assert_eq!(cases, Ok(vec![args![customers, customers]]), "each customer has one case");
}

async fn start(tx: &mut Tx, world: &World, handle: &str) -> Result<i64> {
    let slot = Slot::lock(tx, handle).await?;
    let mut thread = slot.enter(tx, &world.app, &Identity::default(), &Details::default()).await?;
    ingest::write(tx, &world.app, &mut thread, draft("Hello")).await
}

/// Returns the number of customers. Only a lost connection may make one of them try again.
async fn arrive(world: &World, line: usize, until: Instant) -> usize {
    let mut count = 0;
    while Instant::now() < until {
        world.server.pause(400).await;
        let (handle, store) = (&format!("customer {line} {count}"), world.any_instance());
        match transact!(store, |tx| start(tx, world, handle).await).await {
            Ok(_) => count += 1,
            Err(Error::Database(cause)) if cause.contains("the connection was lost") => {}
            Err(error) => panic!("{handle}: {error}"),
        }
    }
    // The last customer may have a case without knowing it.
    let handle = &format!("customer {line} {count}");
    loop {
        let store = world.any_instance();
        if transact!(store, |tx| start(tx, world, handle).await).await.is_ok() {
            return count + 1;
        }
    }
}
