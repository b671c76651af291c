"""Sorts the tests for run.py.

The name of a test begins with its crate, which is `aegis` for tests/it. A pattern matches from the start of the
name, or from any `::` in it.
"""

# `make test` leaves these to `make test-all`. They need root or a browser, or take long.
REST = """
    aegis::committee:: aegis::extensions:: aegis::operations::
    project::demo:: project::installer:: project::packages:: project::packaging::
    cluster::partitions:: cluster::backups::a_backup_accepts_a_token_from_systemd cluster::survival::a_power_loss
    simulation::canaries:: simulation::seeds:: results::every_outcome the_script_accepts_every_rendering
"""

# These run at the lowest priority, while other tests wait for their nodes. None may wait for the real clock.
COMPUTING = """
    authority:: canaries:: deleted_ballots:: duties:: false_entries:: false_times:: foundings:: histories::
    judges:: key::tests:: layouts:: liars:: replica:: rule_words:: secret_simulation:: seeds::
    results::every_outcome twins:: types:: watermarks::
"""

BOTH_CLIENTS = """
    committee::signers:: committee::thresholds:: operations::erasures:: project::packages:: extensions::clients::
    extensions::coauthors:: extensions::examples:: extensions::networks:: extensions::one_key:: extensions::pages::
    extensions::seal:: extensions::secret_voters:: extensions::tools::
"""
SHELL_EXAMPLES = """
    committee::signers:: extensions::examples:: operations::disasters:: operations::guide::
    operations::help:: operations::outputs:: committee::trial:: project::demo::
"""

# These are the tools of scripts/deps, each with the tests that are skipped without it.
TOOLS = {
    "caddy": "extensions::pages::",
    "chromium": """
        extensions::pages:: extensions::secret_voters:: enrolment::people_log_in_and_join_in_a_browser
        the_script_accepts_every_rendering""",
    "curl": SHELL_EXAMPLES + """
        backups::a_backup_is_recorded_over_http extensions::consent:: extensions::enrolment:: extensions::safe::
        extensions::seal:: operations::exports:: operations::own_keys::
        packaging::the_units_work""",
    "faketime": """
        extensions::board_elections:: extensions::draft_nodes:: extensions::mirrors:: extensions::notify::
        extensions::receipts:: extensions::standing:: operations::clocks:: operations::doctor::
        operations::erasures:: operations::everything:: operations::exports:: operations::life::
        operations::remedies:: operations::zones:: released::running:: released::fifth::everything""",
    "firefox": "pages::a_newcomer_votes_in_firefox",
    "haproxy": "operations::proxy::",
    "ip": """
        storage::disk_full:: operations::help:: operations::disasters:: operations::disk:: operations::doctor::
        operations::emergencies:: operations::erasures:: operations::everything:: operations::guide::
        operations::zones:: project::installer:: packaging::the_units_work""",
    "iptables": "cluster::partitions:: operations::life::",
    "jq": SHELL_EXAMPLES + "released::fifth:: extensions::pipelines:: cluster::pipes::",
    "kill": "aegis::",
    "mkfs.ext4": "survival::a_power_loss",
    "node": BOTH_CLIENTS + "browsers_that_type_at_the_same_time",
    "node_modules": BOTH_CLIENTS + """
        extensions::enrolment:: extensions::generated:: extensions::notify:: extensions::safe::
        extensions::threshold_signatures:: the_script_accepts_every_rendering""",
    "openssl": SHELL_EXAMPLES + "cluster::https:: openssl_creates_the_same_keys",
    "prometheus": "operations::observed::",
    "promtool": "operations::observed:: promtool_accepts monitoring::prometheus_accepts monitoring::alerts_fire",
    "python3-cryptography": BOTH_CLIENTS + SHELL_EXAMPLES + """
        api::meetings:: judges:: simulation::false_times:: simulation::liars:: committee::auditors::
        committee::seats:: extensions::board_elections:: extensions::federations:: extensions::models::
        extensions::secret:: extensions::standing:: operations::exports:: simulation::meetings::half_of""",
    "python3-pip": "project::packages::",
    "python_modules": "extensions::tools::",
    "ssh": """extensions::consent:: extensions::seal:: operations::disasters:: operations::life::
        released::fifth::everything""",
    "sshd": "extensions::seal:: operations::disasters::",
    "systemd": "packaging::the_units_work",
    "tzdata": "cli::connection::schedule:: extensions::pages:: project::packages::",
    "xz": "project::released:: operations::life::",
}
