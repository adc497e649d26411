//! Tests accuracy on the public CLINC150 data set in `$CENTRALITA_DATA/intents`. Its test split is reserved for the
//! manual's figures.

use bots::evaluation::evaluate;
use bots::{Knowledge, Strictness, sheet};
use std::path::Path;

#[test]
fn the_aims_hold_on_the_validation_file() {
    let folder = std::env::var_os("CENTRALITA_DATA").map(|data| Path::new(&data).join("intents"));
    let Some(folder) = folder.filter(|folder| folder.exists()) else {
        return eprintln!("skipped: CENTRALITA_DATA has no folder of intents");
    };
    let rows = |name: &str| sheet::read(&std::fs::read(folder.join(name)).unwrap()).unwrap();
    let mut knowledge = Knowledge::default();
    sheet::add(&mut knowledge, rows("clinc150-train.csv"));
    let figures = evaluate(&knowledge, &rows("clinc150-validation.csv"), Strictness::Normal).unwrap();
    assert_eq!((figures.answers, figures.in_scope, figures.out_of_scope), (150, 3_000, 100));
    assert!(figures.best_guess >= Some(0.91), "{figures:?}");
    assert!(figures.right >= Some(0.85), "{figures:?}");
    assert!(figures.wrong <= Some(0.06), "{figures:?}");
    assert!(figures.handed_over >= Some(0.75), "{figures:?}");
}
