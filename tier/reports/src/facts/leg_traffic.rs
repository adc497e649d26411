//! What the messages of a leg say about it.

use messages::sql::Value;
use messages::{Db, Result};
use std::collections::{BTreeSet, HashMap};

const CONVERSATIONS_AT_ONCE: usize = 2_000;

record! {
    pub struct LegTraffic {
        part: i64,
        pub(crate) business_reply_ms: Option<i64>,
        pub(crate) first_reply_at: Option<i64>,
        pub(crate) earlier_messages: i64,
    }
}

/// By conversation.
pub(crate) struct TrafficOfLegs(HashMap<String, Vec<LegTraffic>>);

impl TrafficOfLegs {
    pub(crate) async fn read(db: &Db, conversations: BTreeSet<&str>) -> Result<Self> {
        let sql = format!(
            "SELECT conversation, part, MIN(business_ms), MIN(CASE WHEN author = 'agent' AND is_earlier = 0 THEN sent_at END),
                COUNT(CASE WHEN is_earlier = 1 THEN 1 END)
            FROM traffic WHERE conversation {} GROUP BY conversation, part",
            db.dialect.is_in("$1")
        );
        let mut all: HashMap<String, Vec<LegTraffic>> = HashMap::new();
        for ids in Vec::from_iter(conversations).chunks(CONVERSATIONS_AT_ONCE) {
            for (conversation, leg) in db.all::<(String, LegTraffic)>(&sql, vec![Value::array(ids)]).await? {
                all.entry(conversation).or_default().push(leg);
            }
        }
        Ok(Self(all))
    }

    pub(crate) fn of(&self, conversation: &str, part: i64) -> LegTraffic {
        self.0
            .get(conversation)
            .into_iter()
            .flatten()
            .find(|leg| leg.part == part)
            .cloned()
            .unwrap_or_default()
    }
}
