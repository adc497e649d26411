//! People as a file lists them: known by their e-mail address.

use super::{Desk, PeopleEditor, Skill};
use messages::accounts::audit::{self, changes::Changes};
use messages::customers::backfill;
use messages::organisation::teams;
use messages::staff::phones::{self, Phone};
use messages::staff::users::{self, Role, User};
use messages::{Tx, wording};
use std::collections::{BTreeSet, HashMap};
use web_base::cluster::{directory, domain_of};
use web_base::{Problem, Result};

/// A user with the settings of its desk.
#[derive(Debug, Clone, PartialEq)]
pub struct Member {
    /// A new one has no id.
    pub user: User,
    pub phone: Phone,
    /// The ids of the domain's teams that the user leads.
    pub(crate) led_teams: BTreeSet<String>,
    pub has_desk: bool,
    /// Their ids.
    pub queues: Vec<String>,
    pub skills: Vec<Skill>,
    /// In points.
    pub capacity: u32,
}

/// Refuses the change from one user to another.
type CheckChange<'a> = &'a (dyn Fn(&User, &User) -> Result + Sync);

impl Member {
    /// The points of a desk that has no capacity of its own.
    pub(crate) const FULL_CAPACITY: u32 = 100;

    pub fn without_desk(user: User) -> Self {
        Self {
            user,
            phone: Phone::default(),
            led_teams: BTreeSet::new(),
            has_desk: false,
            queues: Vec::new(),
            skills: Vec::new(),
            capacity: Self::FULL_CAPACITY,
        }
    }

    fn with_desk(user: User, Desk { queues, skills, capacity, .. }: Desk) -> Self {
        let capacity = capacity.unwrap_or(Self::FULL_CAPACITY);
        Self { has_desk: true, queues, skills, capacity, ..Self::without_desk(user) }
    }

    pub fn is_new(&self) -> bool {
        self.user.id.is_empty()
    }

    /// A user with the domain, and with the values in which this member differs from `former`. Its other values stay,
    /// since provisioning may have changed them meanwhile.
    pub(crate) fn changes_applied_to(&self, mut user: User, former: &Self, domain: &str) -> User {
        if self.user.name != former.user.name {
            user.name.clone_from(&self.user.name);
        }
        if self.user.role != former.user.role {
            user.set_role(self.user.role);
        }
        if self.user.team != former.user.team {
            user.team.clone_from(&self.user.team);
        }
        if !user.domains.iter().any(|own| own == domain) {
            user.domains.0.push(domain.to_owned());
        }
        user
    }

    /// Gives a desk the values in which this member differs from `former`.
    fn change_desk(&self, desk: &mut Desk, former: &Self) {
        if self.queues != former.queues || !former.has_desk {
            desk.queues.clone_from(&self.queues);
        }
        if self.skills != former.skills {
            desk.skills.clone_from(&self.skills);
        }
        if self.capacity != former.capacity {
            desk.capacity = Some(self.capacity);
        }
    }

    fn has_desk_settings(&self) -> bool {
        !self.queues.is_empty() || !self.skills.is_empty() || self.capacity != Self::FULL_CAPACITY
    }
}

impl PeopleEditor<'_> {
    /// The users who have the domain, by name. Their desks are the cluster's: no instance may be following it.
    pub async fn members(&self) -> Result<Vec<Member>> {
        let agents = directory::agents(self.cluster, &self.domain.id).await?;
        let mut desks: HashMap<&String, Desk> =
            agents.iter().map(|agent| (&agent.id, Desk::of(agent))).collect();
        let mut phones = phones::of_account(self.store, &self.domain.account).await?;
        let mut led_teams = self.teams_by_lead().await?;
        let mut members = Vec::new();
        for user in users::list(self.store, &self.domain.account).await? {
            let has_domain = user.role == Role::Administrator || user.domains.contains(&self.domain.id);
            let mut member = match desks.remove(&user.agent) {
                Some(desk) => Member::with_desk(user, desk),
                None if has_domain => Member::without_desk(user),
                None => continue,
            };
            member.phone = phones.remove(&member.user.id).unwrap_or_default();
            member.led_teams = led_teams.remove(&member.user.id).unwrap_or_default();
            members.push(member);
        }
        Ok(members)
    }

    async fn teams_by_lead(&self) -> Result<HashMap<String, BTreeSet<String>>> {
        let mut by_lead: HashMap<String, BTreeSet<String>> = HashMap::new();
        for team in teams::list(self.store, &self.domain.id).await? {
            for lead in team.leads.0 {
                by_lead.entry(lead).or_default().insert(team.id.clone());
            }
        }
        Ok(by_lead)
    }

    /// Creates a member, or stores the values in which `wanted` differs from `former`. An agent gets a desk, and so does
    /// anyone with queues, skills or a capacity.
    pub(crate) async fn put(&self, former: &Member, wanted: &Member, check: CheckChange<'_>) -> Result {
        // All that can be refused comes before the cluster's part, which cannot be rolled back.
        let stored = self.user_with(&wanted.user.email).await?;
        let user = wanted.changes_applied_to(stored.clone(), former, &self.domain.id);
        check(&stored, &user)?;
        if user != stored && !stored.id.is_empty() {
            users::check(self.store, &user).await?;
        }

        let has_desk_here = domain_of(&user.agent) == self.domain.id;
        let lacks_desk = user.role == Role::Agent && user.agent.is_empty();
        let mut new_agent = None;
        if has_desk_here || lacks_desk || wanted.has_desk_settings() {
            let saved = self.save_desk(&user.agent, &user.name, |desk| {
                // A name for customers that is not the user's own stays.
                if desk.name == stored.name {
                    desk.name.clone_from(&user.name);
                }
                wanted.change_desk(desk, former);
            });
            new_agent = Some(saved.await?.agent).filter(|agent| *agent != user.agent);
        }

        let has_other_changes = wanted.phone != former.phone || wanted.led_teams != former.led_teams;
        if user == stored && new_agent.is_none() && !has_other_changes {
            return Ok(());
        }
        let mut tx = self.store.begin().await?;
        let locked =
            if stored.id.is_empty() { stored } else { users::lock(&tx, &stored.account, &stored.id).await? };
        let mut user = wanted.changes_applied_to(locked.clone(), former, &self.domain.id);
        if let Some(agent) = new_agent {
            user.agent = agent;
        }
        check(&locked, &user)?;
        let id = users::save(&mut tx, &user).await?;
        if let Some(importer) = self.importer {
            let changes = Changes::of_user(&locked, &User { id: id.clone(), ..user });
            audit::Entry::new(&tx, importer, "import/person", &id).add(&tx, "OK", changes).await?;
        }
        if wanted.phone != former.phone {
            phones::set(&mut tx, &id, &wanted.phone).await?;
        }
        for team in wanted.led_teams.symmetric_difference(&former.led_teams) {
            self.set_lead(&tx, team, &id, wanted.led_teams.contains(team)).await?;
        }
        Ok(tx.commit().await?)
    }

    async fn set_lead(&self, tx: &Tx, team: &str, user: &str, is_lead: bool) -> Result {
        let mut team = teams::lock(tx, &self.domain.id, team).await?;
        team.leads.0.retain(|lead| lead != user);
        if is_lead {
            team.leads.0.push(user.to_owned());
        }
        teams::save(tx, team).await?;
        Ok(())
    }

    /// The account's user with an address, or a new one.
    async fn user_with(&self, email: &str) -> Result<User> {
        let (email, account) =
            (backfill::stored_email(self.store, email).await?, self.domain.account.clone());
        match users::find(self.store, &email).await? {
            Some(user) if user.account == account => Ok(user),
            Some(_) => Err(Problem::wrong(wording!("email_taken", "another user has this e-mail address"))),
            None => Ok(User { account, email, ..User::default() }),
        }
    }
}
