//! Generates `pages/api.d.ts` from the server's types, and checks that it is up to date.

use ts_rs::TypeVisitor;
use web_base::api::typescript::Types;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../pages/api.d.ts");

#[test]
fn the_pages_types_are_those_of_the_server() {
    let mut types = Types::default();
    web_staff::declare(&mut types);
    web_services::chat::declare(&mut types);
    web_example::declare(&mut types);
    types.visit::<web_base::problem::Refusal>();
    if std::env::var_os("CENTRALITA_WRITE_DOCS").is_some() {
        return std::fs::write(FILE, types.text()).unwrap();
    }
    assert!(
        std::fs::read_to_string(FILE).unwrap() == types.text(),
        "run this test with CENTRALITA_WRITE_DOCS=1"
    );
}
