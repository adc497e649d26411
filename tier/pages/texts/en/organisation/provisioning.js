// Administration: provisioning by SCIM, and group mappings.

export const staff = {
  provisioning_connection: "Your identity provider",
  provisioning_address: "URL for SCIM",
  provisioning_key_hint:
    "Enter this URL at the provider, with an API key that has the role Provisioning for the whole account. Protect that key like an administrator’s password.",
  provisioning_keys: "Go to API keys",
  provisioning_guide: "Guide to provisioning",
  groups_claim: "Claim with the groups",
  groups_claim_hint:
    "Single sign-on can name a person’s groups too, usually in the claim “groups”. Leave this empty to ignore claims.",
  missing_claim_removes_groups: "A sign-in without the claim removes the person’s groups",
  missing_claim_removes_groups_hint:
    "Tick this if your provider leaves out an empty claim. Otherwise a person who leaves their last group keeps what it gave them.",

  group_mappings: "Group mappings",
  group_mappings_hint: "What the members of a group get in this workspace. Anything that you set manually stays.",
  no_mappings: "There are no mappings yet, so groups give nothing.",
  new_mapping: "New mapping",
  edit_mapping: "Edit the mapping",
  delete_mapping_text: "Delete the mapping for “{name}”? People lose what it gave them.",
  mapping_group: "Group",
  mapping_group_hint:
    "Its name at the provider. A * at the end stands for any text, as in “Team *”. Empty: everybody who is provisioned.",
  mapping_everybody: "Everybody who is provisioned",
  mapping_gives: "What its members get",
  mapping_has_role: "Give a role",
  mapping_position: "In a team",
  "team_position.none": "Do not set a team",
  "team_position.member": "Member",
  "team_position.lead": "Lead",
  mapping_named_team: "The team that * names",
  mapping_team_hint: "With “Team *”, the group “Team North” names the team North. A missing team is created.",
  mapping_member_of: "Member of {team}",
  mapping_lead_of: "Lead of {team}",
  mapping_member_of_named: "Member of the team that * names",
  mapping_lead_of_named: "Lead of the team that * names",
  mapping_deleted_team: "a deleted team",
  mapping_queues: "Queues: {names}",
  mapping_skills: "Skills: {names}",
  mapping_add_skill: "Add a skill",

  mappings_due: {
    one: "Applying the mappings: {count} person is left.",
    other: "Applying the mappings: {count} people are left.",
  },
  mappings_applied: "The mappings have been applied to everybody.",
  deactivations_refused: "Refused deactivations",
  deactivations_refused_text: "Each stays here until the provider’s request succeeds, or you dismiss it.",
  deactivation_access: "Access",
  deactivation_time: "Refused",
  deactivation_has_access: "Still has access",
  deactivation_failed: "A part of the request could not be applied.",
  "deactivation_reason.LAST_ADMINISTRATOR":
    "This is the last administrator. Appoint another one, and then disable this person.",
  "deactivation_reason.CONFLICT": "The request also gives an address or a user name that another person has.",
  "deactivation_reason.INVALID": "A part of the request is not valid. Check the attribute mappings at the provider.",
  mappings_refused: { one: "{count} person did not get everything", other: "{count} people did not get everything" },

  provisioned_groups: "Groups from SCIM",
  find_provisioned_group: "Search groups",
  no_provisioned_groups: "The provider has not sent any group yet.",
  no_matching_group: "No group has this text in its name.",
  provisioned_groups_shown: "Showing {shown} of {total} groups.",
  map_group: "Add a mapping",
};
