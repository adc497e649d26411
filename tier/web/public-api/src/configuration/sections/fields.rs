//! The account's custom fields, which rules and SLA policies refer to.

use super::super::item::{Item, Order, Review, Saving, Stored};
use super::super::names::Names;
pub(super) use messages::customers::custom_fields::Field;
use messages::customers::custom_fields::{self};
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;
use web_catalogue::field_with_choices;
use web_staff::cases::settings::begin_for_account;

impl Item for Field {
    const SECTION: &'static str = "fields";
    const KINDS: &'static [Kind] = &[Kind::Field, Kind::FieldChoice];
    const KEY_FIELDS: &'static [&'static str] = &["entity", "name"];
    const ORDER: Order = Order::OfCreation;
    const IS_SHARED: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let fields = custom_fields::list(caller.store(), &caller.user.account).await?;
        Ok(fields.into_iter().map(|field| Stored::new(field.name.clone(), field)).collect())
    }

    fn declare(&self, _: &str, names: &mut Names) {
        let things = field_with_choices(self);
        names.index.remove_all(Kind::FieldChoice, &format!("{}:", things[0].id));
        names.index.add_all(&things);
    }

    async fn review(&self, former: Option<&Stored<Self>>, _: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        if self.name.is_empty() {
            review.problems.push("it needs its name, such as order_number".to_owned());
        }
        if former.is_some_and(|former| former.item.kind != self.kind) {
            review.problems.push("a field keeps its type: add a new field instead".to_owned());
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let tx = begin_for_account(caller).await?;
        custom_fields::save(&tx, &caller.user.account, self).await?;
        Ok(tx.commit().await?)
    }
}
