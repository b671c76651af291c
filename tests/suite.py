"""Sorts the tests for run.py.

The name of a test begins with its crate, which is `aegis` for tests/it. A pattern matches from the start of the
name, or from any `::` in it.
"""

# These run at the lowest priority, while other tests wait for their nodes. None may wait for the real clock.
COMPUTING = """
    authority:: canaries:: deleted_ballots:: duties:: false_entries:: false_times:: foundings:: histories::
    judges:: key::tests:: layouts:: liars:: replica:: rule_words:: secret_simulation:: seeds::
    results::every_outcome twins:: types:: watermarks::
"""

# `make test-long` runs these instead of `make test-rest`. With them, CI would exceed its time on a slow machine.
LONG = """
    coalitions::the_search_finds results::every_outcome
    seeds::a_liar_ends seeds::appeals_are seeds::ballots_ seeds::members_leave seeds::the_follower
    seeds::the_unscripted_liar
    operations::life:: linearizability::the_checker disasters::three_running outputs::a_closed outputs::a_full
    consent::no_command tools::a_guarded_call_reaches safe::a_safe_pays
    pages::every_open_page pages::every_form_keeps pages::a_club pages::a_cooperative pages::a_visitor
    pages::an_owner_invites pages::a_member_proposes pages::a_newcomer_votes_in_firefox
    pages::members_recover pages::members_write pages::members_propose pages::members_elect
"""

BOTH_CLIENTS = """
    committee::signers:: committee::thresholds:: operations::erasures:: shipping::packages:: extensions::clients::
    extensions::coauthors:: extensions::examples:: extensions::networks:: extensions::one_key:: extensions::pages::
    extensions::seal:: extensions::secret_voters:: extensions::tools::
"""
SHELL_EXAMPLES = """
    committee::signers:: extensions::examples:: operations::disasters:: operations::guide::
    operations::help:: operations::outputs:: committee::trial:: shipping::demo:: operations::programs::
"""

# These are the tools of scripts/deps, each with the tests of `make test-rest` that are skipped without it.
# The other tests name their tools with `needs!`, since a plain `cargo test` runs them too.
TOOLS = {
    "age": "disasters::a_service_goes_on",
    "caddy": "extensions::pages::",
    "chromium": """
        extensions::pages:: extensions::secret_voters:: enrolment::people_log_in_and_join_in_a_browser
        the_script_accepts_every_rendering""",
    "curl": SHELL_EXAMPLES + """
        extensions::consent:: extensions::enrolment:: extensions::safe:: extensions::seal:: operations::exports::
        operations::own_keys:: packaging::the_units_work""",
    "faketime": """
        extensions::board_elections:: extensions::draft_nodes:: extensions::mirrors:: extensions::notify::
        extensions::receipts:: extensions::standing:: operations::clocks:: operations::doctor::
        operations::erasures:: operations::everything:: operations::exports:: operations::life::
        operations::remedies:: operations::zones::""",
    "firefox": "pages::a_newcomer_votes_in_firefox",
    "haproxy": "operations::proxy::",
    "ip": """
        operations::help:: operations::disasters:: operations::disk:: operations::doctor::
        operations::emergencies:: operations::erasures:: operations::everything:: operations::guide::
        operations::zones:: shipping::installer:: packaging::the_units_work""",
    "iptables": "operations::partitions:: operations::life:: operations::linearizability::",
    "jq": SHELL_EXAMPLES + "extensions::pipelines::",
    "kill": "aegis::operations::",
    "mkfs.ext4": "survival::a_power_loss",
    "node": BOTH_CLIENTS + "operations::life::",
    "node_modules": BOTH_CLIENTS + """
        extensions::enrolment:: extensions::generated:: extensions::notify:: extensions::safe::
        extensions::threshold_signatures:: operations::life:: operations::programs::
        the_script_accepts_every_rendering""",
    "openssl": SHELL_EXAMPLES,
    "prometheus": "operations::observed::",
    "promtool": "operations::observed::",
    "python3-cryptography": BOTH_CLIENTS + SHELL_EXAMPLES + """
        committee::auditors:: committee::seats:: extensions::board_elections:: extensions::federations::
        extensions::models:: extensions::secret:: extensions::standing:: operations::exports::""",
    "python3-pip": "shipping::packages::",
    "python_modules": "extensions::tools::",
    "rclone": "disasters::a_service_goes_on",
    "ssh": "extensions::consent:: extensions::seal:: operations::disasters:: operations::life::",
    "sshd": "extensions::seal:: operations::disasters::",
    "systemd": "packaging::the_units_work",
    "tzdata": "extensions::pages:: shipping::packages::",
    "weed": "disasters::a_service_goes_on",
    "xz": "operations::life::",
}
