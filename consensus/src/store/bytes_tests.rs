//! The bytes of openraft's types on the disk, as release 126654f wrote them. Another openraft must not change them.

use crate::golden::{assert_bytes, batch_entry, blank_entry, log_id, membership_entry, snapshot_meta};
use crate::type_config::types::Vote;

#[test]
fn votes_and_log_ids_keep_their_bytes() {
    assert_bytes(Vote::new(7, 2), "026e4f65e90403070102");
    assert_bytes(Vote::new_committed(7, 2), "02ae25bac4050307010201");
    assert_bytes(log_id(7, 300), "02d859fa630407fb2c01");
    assert_bytes(log_id(0, 0), "027d70ef7300");
}

#[test]
fn entries_keep_their_bytes() {
    assert_bytes(blank_entry(), "029406cec5050407fb2c01");
    assert_bytes(batch_entry(), "0229eebef9150407fb2d01010efc40420f00fbd00702036f6e6500");
    assert_bytes(
        membership_entry(),
        "02c43d2e1c2b0407fb2e01022402020102020203040105046e313a310205046e323a310305046e333a310405046e343a\
         31",
    );
}

#[test]
fn the_head_of_a_snapshot_keeps_its_bytes() {
    assert_bytes(
        snapshot_meta(),
        "026c1c369932010408fb90012b010407fb2e012402020102020203040105046e313a310205046e323a310305046e333a\
         310405046e343a31",
    );
}
