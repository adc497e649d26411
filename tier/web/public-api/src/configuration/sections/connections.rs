//! Connections to other systems.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use super::super::secrets;
use automations::Service;
use messages::automations::connections::{self, Change};
use outside::form::{Credentials, Values};
use outside::oauth::SignIn;
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_base::api::Id;
use web_catalogue::Kind;
use web_staff::connections as handlers;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Connection {
    name: String,
    service: Service,
    settings: Values,
    shows_records: bool,
}

impl Item for Connection {
    const SECTION: &'static str = "connections";
    const KINDS: &'static [Kind] = &[Kind::Connection];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let mut all = Vec::new();
        for stored in connections::list(caller.store(), &caller.domain.id).await? {
            let opened = stored.open(caller.store())?;
            let from_sign_in = automations::sign_in(&opened).map(|sign_in| sign_in.credential());
            let credentials = secrets::entered(&stored.service.form(), opened.credentials, from_sign_in);
            let (name, service, shows_records) = (stored.name, stored.service, stored.shows_records);
            let item = Self { name, service, settings: opened.settings, shows_records };
            all.push(Stored { credentials, ..Stored::new(stored.id, item) });
        }
        Ok(all)
    }

    fn normalised(self) -> Result<Self> {
        let shows_records = self.shows_records && self.service.has_records();
        Ok(Self { settings: self.service.check(&self.settings)?, shows_records, ..self })
    }

    fn credentials(&self, former: Option<&Stored<Self>>, given: &Credentials) -> Result<Credentials> {
        let former = former.map(|former| (&former.item.settings, &former.credentials));
        let credentials = secrets::after_save(&self.service.form(), &self.settings, former, given)?;
        self.service.check_credentials(&credentials)?;
        Ok(credentials)
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.add_connection(id, &self.name, self.service, &self.settings);
    }

    async fn review(&self, former: Option<&Stored<Self>>, _: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        if former.is_some_and(|former| former.item.service != self.service) {
            review.problems.push("a connection keeps its service: add one with another name".to_owned());
        }
        if former.is_none() && self.service == Service::Http {
            review
                .notes
                .push("to see its signing secret, renew that under Administration, Connections".to_owned());
        }
        let (settings, credentials) = (self.settings.clone(), Credentials::new());
        let opened =
            automations::Connection { id: String::new(), service: self.service, settings, credentials };
        if former.is_none() && automations::sign_in(&opened).is_some() {
            review
                .notes
                .push("an administrator must sign in for it under Administration, Connections".to_owned());
        }
        Ok(review)
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { name, service, settings, shows_records } = self;
        let id = saving.id();
        let change = Change { id, name, service, settings, credentials: saving.credentials, shows_records };
        handlers::save(saving.caller, change).await.map(drop)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        handlers::delete(caller, Id { id }).await.map(drop)
    }
}
