### The English words of the pages and mails. docs/languages.md says how to translate them.

## language

# The name of the language in its own words.
language-name = English
# `ltr`, or `rtl` for a script that is written from right to left.
language-direction = ltr
language-decimal-separator = .
language-thousands-separator = ,
language-full-stop = .
# Stands between the items of a list.
language-comma = ,{ " " }
language-list = { $others } and { $last }
language-quoted = “{ $name }”

## action

action-action = Action
action-what-approved = What is approved
action-people = People
action-show-files-environment = Show files and environment

## advice

advice-action-same-last = The action is the same as in { $since }, the last run of this program that { $by } approved.
advice-action-same-last-request = The action is the same as in { $since }, the last request under this rule that { $by } approved.
advice-action-same-last-request-kind = The action is the same as in { $since }, the last request of this kind that { $by } approved.
advice-last-run-program-approved = Since { $since }, the last run of this program that { $by } approved:
advice-last-request-under = Since { $since }, the last request under this rule that { $by } approved:
advice-last-request-kind-approved = Since { $since }, the last request of this kind that { $by } approved:
advice-further-changes-not-listed = Further changes that are not listed: { $omitted }.
advice-variable = The variable { $name }
advice-file = The file { $name }
advice-program = The program
advice-machine = The machine
advice-user = The user
advice-folder = The folder
advice-field = The field { $name }
advice-argument-new = The argument { $after } is new.
advice-argument-gone = The argument { $before } is gone.
advice-arguments-another-order = The arguments have another order.
advice-new = { $field } is new.
advice-no-longer-listed = { $field } is no longer listed.
advice-now = { $field } was { $before }, and is { $after } now.
advice-new-value = { $field } is new, with the value { $after }.
advice-gone = { $field } is gone. It was { $before }.
advice-new-item = { $field } has the new item { $after }.
advice-no-longer-item = { $field } no longer has the item { $before }.
advice-items-another-order = { $field } has its items in another order.
advice-changed = { $field } has changed.
advice-approved = approved
advice-not-decided-yet = not decided yet
advice-refused = refused
advice-withdrawn = withdrawn
advice-void = void
advice-upheld-after-appeal = upheld after an appeal
advice-voted-again-after-appeal = voted on again after an appeal
advice-appealed = appealed
advice-rolled-back = rolled back by { $by }
advice-expected = expected { $text }
advice-had-intended-effect = had the intended effect
advice-ran = ran
advice-failed = failed
advice-report = has a report
language-labelled = { $label }: { $value }
advice-carried-out-no-report = carried out, no report
advice-more = { $more } more
advice-usually-votes-not = { $names } usually votes, and has not voted yet.
advice-who-usually-votes = { $count ->
    [one] { $count } who usually votes has not voted yet: { $names }.
   *[other] { $count } who usually vote have not voted yet: { $names }.
  }
advice-expect-turnout-about = Expect a turnout of about { $low }.
advice-expect-turnout = Expect a turnout of { $low } to { $high }.
advice-will-probably-reach = It will probably reach the quorum: { $reaching } of the last { $all } votes would have reached it from here.
advice-will-probably-miss = It will probably miss the quorum: { $reaching } of the last { $all } votes would have reached it from here.
advice-may-miss-quorum = It may miss the quorum: { $reaching } of the last { $all } votes would have reached it from here.
advice-approval-likely = Approval is likely.
advice-outcome-open = The outcome is open.
advice-approval-unlikely = Approval is unlikely.
advice-forecast-outcome-shown = A forecast of the outcome is shown after you have voted.
advice-not-shown-could = { $kind } are not shown: { $forecasts } could be scored, and { $needed } are needed.
advice-not-shown-them = { $kind } are not shown: { $forecasts } of them have a Brier score of { $brier }, and the baseline has { $baseline }. Lower is better.
advice-shown-them-brier = { $kind } are shown: { $forecasts } of them have a Brier score of { $brier }, and the baseline has { $baseline }. Lower is better.
advice-forecasts-quorum = Forecasts of the quorum
advice-forecasts-outcome = Forecasts of the outcome
advice-comparison-earlier-decisions = The comparison with earlier decisions could not be loaded. Load the page again to see it.
advice-good-know = Good to know
advice-open = Open { $since }
advice-warnings = Warnings
advice-open-id = Open { $id }
advice-similar-proposals = Similar proposals

## answer

answer-abstained = Abstained
answer-you-voted = You voted for it.
answer-you-voted-against = You voted against it.
answer-you-abstained = You abstained.
answer-your-answer-encrypted = Your answer is encrypted. Your ballot has the code { $code }.
answer-your-answer-is-encrypted = Your answer is encrypted.
answer-your-answer-hidden = Your answer is hidden until voting has ended.

## appeal

appeal-administrator = An administrator
appeal-decide-appeal = Decide the appeal
appeal-read-whole-appeal = Read the whole appeal
appeal-reviewers-decide-until = Reviewers decide until { $until }. The decision waits for them, and stands if they do not decide.
appeal-reviewed-appeal-members = { $reviewer } has reviewed the appeal: <b>the members vote a second time, and that result is final</b>.
appeal-reviewed-appeal-decision-stands = { $reviewer } has reviewed the appeal: <b>the decision stands</b>.
appeal-reviewers-or-members = Reviewers decide until { $until }. If they do not, the decision stands, unless { $needed } members have appealed. Then everybody votes again.
appeal-appellants-outnumber = Nobody decided the appeal in time, and enough members have appealed: <b>the members vote a second time, and that result is final</b>.
appeal-nobody-decided-appeal = Nobody decided the appeal in time, so <b>the decision stands</b>.
appeal-result-of-second-vote = The result above is that of the second vote. The first one had approved the proposal.
appeal-title = Appeal: { $title }
appeal-heading = The appeal against
appeal-heading-new = Appeal against
appeal-you-cannot-appeal = You cannot appeal against this. Those who could vote can appeal for a short time after a proposal was approved.
appeal-appeals-reviewed = Appeals are reviewed by { $reviewers }.
appeal-owners-group-review = The owners of this group review appeals. An owner who has appealed does not.
appeal-no-member-reviews = No member reviews appeals here. Only an administrator of { $cluster } can decide one, so tell them about it.
appeal-grounds = The grounds
appeal-dismissed-earlier = An earlier appeal
appeal-what-reviewers-found = What the reviewers found
appeal-hearing = The hearing
appeal-your-decision = Your decision
appeal-decision-stands = The decision stands
appeal-members-vote-again = The members vote again
appeal-everybody-who-can = Everybody who can see the decision can read it. You cannot change your decision later.
appeal-decide = Decide
appeal-join-appeal = Join the appeal
appeal-your-appeal = Your appeal
appeal-you-can-appeal = You can appeal until { $until }. The decision then waits until a reviewer confirms it, or lets the members vote again.
appeal-your-grounds = Your grounds
appeal-everybody-who-can-see = Everybody who can see the decision can read them, with your name. You cannot take an appeal back.
appeal-button = Appeal
appeal-label = Appeal
appeal-what-you-wrote = What you wrote
appeal-one-other-member = { $others ->
    [0] { $first } has appealed
    [one] { $first } and one other member have appealed
   *[other] { $first } and { $others } other members have appealed
  }
appeal-appeals-you-decide = Appeals for you to decide
appeal-until = Until { $until }

## approval

approval-succeeded = Succeeded
approval-failed = Failed
approval-approvals-far = { $approved } of { $need } approvals so far.
approval-waits-answers = Waits for answers
approval-approved-being-checked = Approved, and being checked
approval-approved-not-used-yet = Approved, and not used yet
approval-approved-used = Approved and used
approval-refused = Refused
approval-cannot-approved-any-more = It cannot be approved any more.
approval-not-approved = Not approved
approval-too-few-answered-time = Too few have answered in time.
approval-withdrawn = Withdrawn
approval-not-used = It was not used.
approval-not-valid = Not valid
approval-enough-had-approved = Enough had approved, but the request was withdrawn, an approver has left, or the count has left out an answer.
approval-approved-needed = { $approved } approved, { $need } needed.
approval-you-refused = You have refused
approval-final = That is final.
approval-until-enough-others = Until enough others have approved, you can still refuse.
approval-you-approved = You have approved
approval-you-asked = You asked for this
approval-others-decide = Others decide.
approval-not-answered = has not answered
approval-did-not-answer = did not answer
approval-approved = approved
approval-has-refused = refused
approval-which-does-not-count = { $answer }, which does not count: { $reason }
approval-member-removed = this member was removed
approval-member-suspended = this member is suspended
approval-member-only-reader-now = this member is only a reader now
approval-member-left-groups-rule = this member has left the groups of the rule
approval-key-signed-ended = the key that signed has ended
approval-reason-newer-version = its reason has a newer version
approval-asks-do-once = { $requester } asks to do this, once
approval-node-says-signed-request = The node says that { $requester } has signed this request.
approval-requester-removed = { $requester } has been removed since asking.
approval-node-no-signature = The node has no signature of { $requester } for this request. Whoever can get an API token for them may have asked.
approval-answer-until = Answer until { $until }.
approval-approval-can-used-until = The approval can be used until { $until }.
approval-used = It was used { $at }.
approval-nobody-reported-yet = Nobody has reported yet how the command ended.
approval-reports = { $reporter } reports: { $report }
approval-what-says = What { $requester } says
approval-approve = Approve
approval-refuse = Refuse
approval-see-proof = See the proof
approval-refusal-final-you = A refusal is final. You cannot approve this request afterwards, and it may end the request.
approval-yes-refuse = Yes, refuse
approval-whoever-runs-server = Whoever runs the server of this page can change what you sign. For production, use { $command } or { $other_command }.
approval-show-word-word = Show word for word what you sign
approval-how-answer = How to answer
approval-open-page-browser = Open this page in the browser in which you joined, or run:
approval-request-follows-rule-version = The request { $id } follows the rule “{ $name }”, version { $version }.
approval-these-people-signer = These are the people of the signer “{ $signer }”.
approval-chose-them-request = { $requester } chose them for the request { $id }.

## ballot

ballot-place = The place of { $name }
# The three answers. A voter signs the one that stands beside the chosen button.
side-for = For
side-against = Against
side-abstain = Abstain
ballot-you-chosen-most = You have chosen { $chosen } of at most { $limit }.
ballot-together-they-cost = Together they cost { $cost }{ $currency }.
ballot-budget-you-may = The budget is { $budget }{ $currency }. You may choose more than it can pay for.
ballot-you-credit-credits = { $credits ->
    [one] You have { $credits } credit.
   *[other] You have { $credits } credits.
  }
ballot-credits-left = { $credits-left } credits are left.
ballot-your-ranking = Your ranking
ballot-not-ranked = Not ranked
ballot-good-one-above = as good as the one above
ballot-move-up = Move { $name } up
ballot-move-down = Move { $name } down
ballot-remove-from-your-ranking = Remove { $name } from your ranking
ballot-how-sure-you = How sure are you?
ballot-why = Why?
ballot-write-least-20 = Write at least 20 characters. A vote with a shorter reason can cost you reputation.
ballot-give-reason = Give a reason
ballot-your-reason = Your reason
ballot-your-answer = Your answer: <b>{ $answer }</b>
ballot-code-your-encrypted-ballot = Code of your encrypted ballot: { $code }
ballot-your-answer-could = Your answer could not be encrypted yet, so it has no code. Voting tries again.
ballot-check-device = Check this device
ballot-ballot-code-discarded = The ballot with the code { $code } is discarded.
ballot-run-another-device = Run this on another device. It must show your answer, and the code that you saw before the check. If it does not, do not vote with this device. If somebody you trust has given you the file { $file }, add { $code }.
ballot-command-reveals-answer = The command reveals the answer of the discarded ballot. You have not voted with it: a new ballot with a new code is ready.
ballot-you-can-choose = You can choose at most { $limit }. Take some back.
ballot-you-only-credit = { $credits ->
    [one] You have only { $credits } credit. Take some back.
   *[other] You have only { $credits } credits. Take some back.
  }
ballot-not-sent-yet = Not sent yet.
ballot-choose-again = Choose again
ballot-first-may-have-arrived = Your first answer may have arrived. If it has, it counts until you send another one, or for good if votes are final.
ballot-press-vote-abstain = Press Vote to abstain.
# The button that signs and sends a ballot.
ballot-vote-button = Vote
ballot-you = Are you for it?
ballot-choose-against-abstain = Choose for, against or abstain.
ballot-choose-one = Choose one
ballot-choose-option = Choose an option.
ballot-choose-all-you-approve = Choose all that you approve of
ballot-choose-least-one-option = Choose at least one option.
ballot-what-should-funded = What should be funded?
ballot-choose-everything-you = Choose everything that you would pay for.
ballot-rank-options = Rank the options
ballot-begin-one-you = Begin with the one that you want most. Rank as many as you like.
ballot-rank-least-one-option = Rank at least one option.
ballot-share-your-credits = Share your credits
ballot-four-times-many = Four times as many credits count twice as much.
ballot-give-least-one-credit = Give at least one credit.
ballot-choose-up = Choose up to { $limit }.
ballot-choose-up-to-limit = Choose up to { $limit }
ballot-elected = { $seats ->
    [one] { $seats } is elected.
   *[other] { $seats } are elected.
  }
ballot-others-can-see = Others can see your name and that you voted. Your answer is encrypted on this machine, and only the sum of all answers is decrypted.
ballot-others-can-see-your = Others can see your name and that you voted. Your browser encrypts your answer, and only the sum of all answers is decrypted. But whoever runs the node that serves this page could change the page and read your answer. If you do not trust them, vote with the program Aegis on your own computer.
ballot-nobody-sees-your = Nobody sees your answer until voting has ended. Then others can see your name, your answer and your reason.
ballot-others-can-see-your-name = Others can see your name, your answer and your reason.
# A place in a ranking. It must have no spaces.
ballot-rank = { $place }.
ballot-none-of-these = (none of these)
ballot-none-label = None of these
ballot-add = Add

## check

check-schedule-voting = Schedule voting
check-publish-without-opening = Publish it without opening
check-check-your-proposal = Check your proposal
check-check-your-proposal-once = Check your proposal. Once you have signed it, nobody can change it, you included.
check-why = Why
check-costs = costs
check-budget = Budget
check-change = Change it
check-draft-has-changed = The draft has changed. Check it again.
check-what-you-sign = What you sign
check-show-word-word = Show it word for word
check-never-opens = The meeting cannot vote on this: it is not in the notice, so its vote must last { $duration }, and the meeting ends before that.

## cluster

cluster-voting-nodes-answer = { $answering } of { $voters } voting nodes answer.
cluster-can-read = can be read with { $option }
cluster-can-be-read = can be read
cluster-nothing-can-decided-now = Nothing can be decided now.
cluster-too-few-voting = Too few voting nodes answer. Silent: { $names }. Nothing is lost. The nodes that answer accept no writes, and { $reading }. If the silent ones are only cut off, they may go on deciding.
cluster-nothing-lost-election = Nothing is lost. The election needs a node that may not lead.
cluster-cluster-choosing-leader = The cluster is choosing a leader.
cluster-nothing-lost-usually = Nothing is lost. This usually takes a few seconds.
cluster-too-few-voting-nodes = Too few voting nodes can serve requests.
cluster-not-ready = Not ready: { $unready }.
cluster-voting-nodes-answer-accept = { $answering } of { $voters } voting nodes answer, and accept reads and writes. Silent: { $names }. A node that is only cut off accepts no writes, and { $reading }.
cluster-cluster-accepts-votes = The cluster accepts votes, but certifies no decision, because too many seats are silent.
cluster-only-one-voting-node = has only one voting node
cluster-stops-if-another = stops if another voting node fails
cluster-stops-certifying-decisions = stops certifying decisions if another node with a seat fails
cluster-survives-loss-one-node = survives the loss of one node
cluster-survives-loss-one = { $nodes ->
    [one] survives the loss of one node
   *[other] survives the loss of { $nodes } nodes
  }
cluster-cluster-healthy = The cluster is healthy and { $survives }.
cluster-cluster-works = The cluster works, and { $survives }.
cluster-cluster-works-but = { $problems ->
    [one] The cluster works, but one thing needs attention; it { $survives }.
   *[other] The cluster works, but { $problems } things need attention; it { $survives }.
  }
cluster-cluster = Cluster
cluster-leading = Leading
cluster-following = Following
cluster-silent = Silent
cluster-unknown = Unknown
cluster-witness = Witness
cluster-standby = Standby
cluster-role-voter = Voter
cluster-learner = Learner
cluster-node-sees = As node { $node } sees it, { $now }.
cluster-one-thing-needs = { $count ->
    [one] One thing needs attention
   *[other] { $count } things need attention
  }
cluster-since = Since { $since }.
cluster-node = Node
cluster-role = Role
cluster-state = State
cluster-address = Address
cluster-decision-decisions-certified = { $count ->
    [one] { $count } decision is certified.
   *[other] { $count } decisions are certified.
  }
cluster-cluster-no-committee = This cluster has no committee, so its decisions have no certificates.
cluster-rules-level-apply = The rules of level { $level } apply.
cluster-level-wait = { $reason }, so level { $level } has to wait.

## command

command-program = program
command-arguments = arguments
command-folder = folder
command-machine = machine
command-user = user
command-private-copy = private copy
command-standard-input = reads
command-not-fixed = may change
command-files = must not change
command-found-at = found at
command-secret-environment = secrets
command-environment = environment

## count

count-most-votes = { $who } has the most votes, { $total }.
count-more-than-half = { $who } has more than half of the continuing votes, { $part } of { $whole }.
count-preferred-each-others = { $who } is preferred to each of the others.
count-wins-along-strongest = { $who } wins along the strongest paths (Schulze); nobody is preferred to each of the others.
count-order-ties = the order for ties
count-order-ids = the order of the ids
count-option = option { $place }
count-nobody = Nobody
count-nobody-named-ballot = Nobody is named by a ballot.
count-tied-comes-first = { $who } is tied with { $others } and comes first in { $order }.
count-exhausted-ballots = (exhausted ballots)
count-then = { $first } and then { $next }
count-heading-option = Option
count-votes = Votes
count-round = Round { $number }
count-round-round = round { $round }
count-after-round-tied = After round { $round } { $tied } were tied for the fewest votes; { $rule } decided that { $leaver } is eliminated.
count-full-order = The full order is { $order }.
count-over = Over { $number }
count-preferred = Preferred
count-budget-left = { $amount } of the budget is left.
count-larger-shares-would = Larger shares would fund nothing more that fits into it.
count-spend-more-shares = To spend more of it, the shares were raised by { $added } for each ballot, as if the budget were { $budget }.
count-not-funded = Not funded: { $names }.
count-equal-scores-decided = { $tied } have equal scores, so { $order } has decided between them.
count-option-costs-supporters = The option that costs its supporters least is funded first (of equals, the first by id), as long as the supporters can pay from their shares.
count-option-highest-score = The option with the highest score is funded first, and one that does not fit is skipped.
count-option-highest-score-funded = The option with the highest score is funded first, until one does not fit.
count-option-needs-score = An option needs a score of { $least }.
count-paid = Paid
count-supporters = Supporters
count-score = Score
count-funded = Funded
count-won = { $option } has won
count-comes-next = { $option } comes next
count-no-other-option = no other option has more than half of the { $valid } valid votes
count-no-option-more = no option has more than half of the { $valid } valid votes
count-count-shows-one = This count shows one way to break the tie. Another way gives another result.
count-nobody-elected = Nobody is elected, since { $cause }.
count-nobody-is-elected = Nobody is elected.
count-hold-run-off-between = Hold a run-off between { $run_off }.
count-elected = Elected
count-tied-elected = Tied, elected
count-tied = Tied
count-result = Result
count-first-choices-counted = { $quota ->
    [one] The first choices are counted. The quota for a seat is { $quota } vote.
   *[other] The first choices are counted. The quota for a seat is { $quota } votes.
  }
count-stage = Stage { $number }
count-lost-rounding = (lost by rounding)
count-same-surplus-decides = { $tied } have the same surplus; { $rule } decides which moves first.
count-tied-fewest-votes = { $tied } are tied for the fewest votes; { $rule } decides between them.
count-vote-votes-more = { $votes ->
    [one] { $name } has { $votes } vote more than the quota, so each of these ballots passes on a part of its value.
   *[other] { $name } has { $votes } votes more than the quota, so each of these ballots passes on a part of its value.
  }
count-fewest-votes-eliminated = { $name } has the fewest votes, { $votes }, and is eliminated.
count-gets-from-ballot-ballots = { $ballots ->
    [one] { $name } gets { $gain } from { $ballots } ballot
   *[other] { $name } gets { $gain } from { $ballots } ballots
  }
language-sentence = { $words }.
count-vote-votes = { $votes ->
    [one] { $votes } vote
   *[other] { $votes } votes
  }
count-no-further-choice = { $ballots ->
    [one] No further choice is left on { $ballots } ballot, worth { $worth }.
   *[other] No further choice is left on { $ballots } ballots, worth { $worth }.
  }
count-stage-stage = stage { $stage }
count-reaches-quota-reach = { $count ->
    [one] { $names } reaches the quota and is elected.
   *[other] { $names } reach the quota and are elected.
  }
count-reaches-reach-quota = { $count ->
    [one] { $names } reaches the quota and would be elected.
   *[other] { $names } reach the quota and would be elected.
  }
count-elected-without-quota = { $count ->
    [one] { $names } is elected without the quota, since no more options are left than seats.
   *[other] { $names } are elected without the quota, since no more options are left than seats.
  }
count-would-elected-without = { $names } would be elected without the quota, since no more options are left than seats.
count-chart-exhausted = No further choice
count-answer = Answer
count-share-weight = Share by weight
count-share = Share
count-cost = Cost in { $currency }
count-yes = Yes
count-heading-cost = Cost
count-every-voter-share = Every voter has a share of the budget, and an option is funded only if its supporters can still pay for it.
count-only-votes-funded = Only the votes of funded options are shown.
count-author-chose-only = { $voters ->
    [one] The author chose the only voter.
   *[other] The author chose the { $voters } voters.
  }
count-abstained = { $abstained } abstained.
count-vote-secret-ballots = The vote was secret: ballots are encrypted; the proofs are not yet reviewed by anybody outside of the project.
count-with-gain = { $votes } (+{ $gained })
count-count = The count of { $id }
count-stage-index = Stage { $index }
count-unreadable = This count cannot be read. The server's log has the reason.
count-votes-count-only-quorum = Votes that count only for the quorum: { $left_out_count }
count-how-votes-moved = How the votes moved
count-how-votes-moved-from = How the votes moved from round to round. The table above has the same figures.
count-no = No

## decision

decision-no-quorum-too = no quorum: too few took part
decision-no-consensus-neither = no consensus: neither side reached the threshold
decision-escalated-policys-arbiter = escalated: the policy's arbiter must decide
decision-halted-too-many = halted: too many voters are flagged, so an administrator must review the vote
decision-expired-deadline-passed = expired: the deadline passed before voting opened
decision-contested-count-omits-ballots = contested: the count omits ballots
decision-sealed-ballots-still-encrypted = sealed: the ballots are still encrypted

## decisions

decisions-all = All
decisions-open = Open
decisions-decisions = Decisions
decisions-minutes = Minutes
decisions-outcomes = Outcomes
decisions-meetings = Meetings
decisions-drafts = Drafts
decisions-there-nothing-here-yet = There is nothing here yet.
decisions-show-older-ones = Show older ones

## delegate

delegate-everything = Everything
delegate-critical-proposals = Critical proposals
delegate-standard-proposals = Standard proposals
delegate-scope-decisions = Decisions
delegate-subject-everything = everything
delegate-proposals = { $category } proposals
delegate-decision-proposals = decision proposals
delegate-proposals-of-type = { $kind } proposals
delegate-maybe-others = { $names }, and maybe others
delegate-let-vote-you = Let { $to } vote for you?
delegate-from-now-vote = From now on, the vote of { $to } on { $subject } also counts for you, unless you vote yourself. This does not apply to votes that are open already, to secret votes, or to approvals.
delegate-if-they-let = If they let somebody else vote for them, that person also votes for you.
delegate-reader-cannot-vote-present = { $to } is a reader, and cannot vote at present.
delegate-let-them-vote-me = Let them vote for me
delegate-cancel = Cancel
delegate-let-somebody-vote-you = Let somebody vote for you
delegate-their-vote-also = Their vote also counts for you, unless you vote yourself. You can always do that. If they let somebody vote for them, your vote is passed on too.
delegate-choose-who-votes-you = Choose who votes for you.
delegate-what = On what?
delegate-continue = Continue
delegate-you-must-still = { $count ->
    [one] <b>You must still vote yourself</b> on this open vote:
   *[other] <b>You must still vote yourself</b> on these open votes:
  }
delegate-open-vote-keeps = An open vote keeps the person who voted for you when it opened. To overrule them, vote yourself:
delegate-votes-you = { $delegate } votes for you.

## draft

draft-editors = Editors
draft-by = By { $owner }
draft-untitled-draft = Untitled draft
draft-comment-comments = { $count ->
    [one] { $count } comment
   *[other] { $count } comments
  }
draft-open-suggestion-open-suggestions = { $count ->
    [one] { $count } open suggestion
   *[other] { $count } open suggestions
  }
draft-draft-deleted = This draft was deleted
draft-owner-manager-deleted-expired = Its owner or a manager has deleted it, or it has expired.
draft-see-all-drafts = See all drafts
draft-choose-editors = Choose editors
draft-owner-cannot-submit = { $owner } can no longer submit this draft.
draft-take-over = Take over the draft
draft-back = Back to { $title }
draft-editors-change-text = Editors change the text, and accept or reject suggestions. Only you can submit the draft. The proposal will name them.
draft-save-editors = Save the editors
draft-only-owner-can = Only the owner can choose editors, until the draft is submitted.
draft-kept-copies = Kept copies
draft-draft-no-history = A draft has no history: deleted words are gone. An editor can keep a copy of the texts, and put it back later.
draft-name-copy = Name of the copy
draft-keep-copy = Keep a copy
draft-there-no-copies-yet = There are no copies yet.
draft-unnamed-copy = Unnamed copy
draft-kept = Kept by { $author }.
draft-options = Options
draft-replace-texts-draft = Replace the texts of the draft with this copy? The present texts are gone then, unless you have kept a copy of them.
draft-put-copy-back = Put this copy back
draft-draft-these-texts = The draft has these texts.
draft-delete-copy-everybody = Delete this copy for everybody?
draft-delete-copy = Delete this copy
draft-submitted = Submitted as <a>{ $id }</a>.
draft-draft = <a>Draft</a> by { $owner }
draft-draft-by-with-owner-editors = <a>Draft</a> by { $owner }, with { $editors }
draft-draft-submitted-cannot = This draft was submitted as <a>{ $proposal_id }</a>, and cannot be changed any more.
draft-some-changes-not-submitted = Some changes were not submitted.
draft-they-arrived-too = They arrived too late, so the text below differs from the proposal.
draft-page-only-shows = This page only shows the draft. To change it, use { $command }, or the browser in which you joined.
draft-suggest-change-type = To suggest a change, type it into the text. The editors decide on it.
draft-up-date = Up to date
draft-saving = Saving …
draft-saved-several-servers = Saved on several servers
draft-saved-one-server = Saved on one server
draft-connecting = Connecting …
draft-not-sent-yet = Not sent yet
draft-your-suggestion-sent = Your suggestion was sent
draft-saved-only-device = Saved only on this device. It is sent as soon as a server answers.
draft-not-saved-keep = Not saved. Keep this page open until a server answers.
draft-no-server-answers = No server answers. You can go on typing.
draft-server-lacks-your = This server lacks your last changes. They stay on this page until it has them.
draft-not-accepted = Not accepted: { $refusal }.
draft-this-draft-was-deleted = This draft was deleted.
draft-suggest = Suggest this
draft-discard = Discard
draft-use-servers-text = Use this server’s text
draft-comment = Comment on this
draft-change-draft-turn-javascript = To change a draft, turn on JavaScript.
draft-show-how-text = Show how the text will look
draft-there-no-text-yet = There is no text yet.
draft-how-do-people-answer = How do people answer?
draft-how-long-can = How long can people vote?
draft-go-submit = Go on to submit it
draft-you-choose-other = You choose the other settings next, and check everything before you sign.
draft-suggestions = Suggestions
draft-show-decided = Show the { $count } decided
draft-comments = Comments
draft-there-no-comments-yet = There are no comments yet.
draft-comment-some-words = To comment on some words, select them in the text.
draft-your-comment = Your comment
draft-support = Support
draft-supporters-not-shown = Supporters are not shown during a hidden or secret vote.
draft-withdraw-my-support = Withdraw my support
draft-support-draft = Support this draft
draft-this-draft = This draft
draft-only-members-your = Only members of your group see it, and nothing in it is signed.
draft-deleted-unless-somebody-changes = It is deleted on { $day }, unless somebody changes it.
draft-deleted = It is deleted on { $day }.
draft-delete-draft-everybody = Delete this draft for everybody, with its comments? This cannot be undone.
draft-delete-draft = Delete this draft
draft-drafts = Drafts
draft-draft-members-write = In a draft, members write a proposal together before its owner submits it. Everybody in your group can read it, comment, and suggest changes.
draft-title-new-draft = Title of a new draft
draft-start-draft = Start a draft
draft-there-no-drafts-yet = There are no drafts yet.
draft-being-written = Being written
draft-text-yours-only-device = This text of yours is only on this device
draft-could-not-saved = It could not be saved. Copy what you still need.
draft-remove-from-device = Remove it from this device

## effect

effect-effect = The effect
effect-author-expects = The author expects:
effect-report-due = A report is due { $at }.
effect-report-due-after = A report is due { $time } after the end of voting.
effect-reports-had-intended-effect = { $by } reports that it had the intended effect.
effect-reports-did-not = { $by } reports that it did not have the intended effect.
effect-report-effect = Report on the effect
effect-conflict = it was approved, but has changed nothing, since { $later } has changed the same thing in the meantime
parameter-unset = (unset)
parameter-sets-from-to = it sets { $name } from { $from } to { $to }
parameter-sets-to = it sets { $name } to { $to }
parameter-if-version = if { $name } is still at version { $version }
parameter-overwrites = even if a later proposal has changed this
effect-only-looks-like-change = this looks like a change of the cluster, but it changes nothing in Aegis
effect-unknown-document = this version of Aegis cannot tell what the proposal does
effect-committee = if it is approved, the committee that certifies all decisions changes
effect-deciders = if it is approved, other agents decide on everything that affects all spaces
effect-meeting-rules = if it is approved, meetings of this space decide under these rules, with their own quorum
effect-signing-keys = if it is approved, every signer gets a new key
effect-experiment = if it is approved, the cluster allows or forbids an experiment
effect-policies = if it is approved, new rules decide later proposals
effect-category-policy = if it is approved, another policy decides the proposals of a category
effect-module = if it is approved, the cluster records a module as enabled or disabled
effect-report-weights = if it is approved, later reports of oracles give voting power with other weights
effect-rollback = if it is approved, the changes of { $target } are undone
effect-agent-active = if it is approved, the agent { $target } gets its rights back
effect-agent-removed = if it is approved, the agent { $target } is removed
effect-agent-restricted = if it is approved, the agent { $target } is restricted
effect-agent-quarantined = if it is approved, the agent { $target } is quarantined
effect-agent-escalated = if it is approved, the agent { $target } is escalated
effect-agent-terminated = if it is approved, the agent { $target } is terminated

## election

election-no-other-option-vote = no other option has a vote
election-no-other-option = no other option has the majority that it needs
election-no-other-option-ahead = no other option is ahead of the one for none of them
election-wins = { $winner } wins
election-tie-between = Tie between { $tied }
election-wins-by-rule = { $winner } wins by the rule for ties
election-could-have-won = If a tie had been broken differently, { $others } could have won.
election-seats-filled = { $filled } of { $seats } seats filled
election-seats-filled-tie = { $filled } of { $seats } seats filled, with a tie
election-wins-winner = { $winner } wins.
election-elected = Elected: { $names }.
election-seat-stays-seats = { $seats ->
    [one] { $seats } seat stays empty, since { $reason }.
   *[other] { $seats } seats stay empty, since { $reason }.
  }
election-tied = { $tied } are tied.
election-tied-seat-seats = { $seats ->
    [one] { $tied } are tied for the seat.
   *[other] { $tied } are tied for the { $seats } seats.
  }
election-tied-last-seat-seats = { $seats ->
    [one] { $tied } are tied for the last seat.
   *[other] { $tied } are tied for the last { $seats } seats.
  }
election-vote-tie-decides-nothing = In this vote, a tie decides nothing.
election-rule-ties-wins = By the rule for ties, { $names } wins.
election-rule-ties-elected = { $count ->
    [one] By the rule for ties, { $names } is elected.
   *[other] By the rule for ties, { $names } are elected.
  }
election-tie-decides-nothing = A tie decides nothing.
election-if-nothing-else = If nothing else separates tied options, the one that is listed first wins.
election-if-nothing-else-separates = If nothing else separates tied options, they win in this order: { $order }.

## export

export-export-everything = Export everything
export-only-members-can = Only members can export their group here.
export-export-your-groups = The export has your group's members, proposals, drafts, comments, minutes and decisions, with the signed ballots. Anybody can check it without this site. Answers that are hidden from you are not in it.
export-decisions-whose-ballots = Decisions whose ballots were deleted: { $decisions_without_ballots }. Only an earlier export has these ballots, so keep that one too.
export-your-group-too = Your group has too much for one download. This command has no limit:
export-save-export = Save the export
export-can-take-minute = This can take a minute. The file names who voted how, so keep it safe.
export-check = Check it
export-unpack-file-get = Unpack the file. Get the file { $file } from somebody you trust, and run:

## follow-up

follow-up-what-you-can-do = What you can do
follow-up-appeal-against-decision = Appeal against this decision
follow-up-possible-until = This is possible until { $until }.
follow-up-cancel-proposal = Cancel this proposal
follow-up-propose-copy = Propose a copy

## fork

cluster-fork-detail = A node has lied, or was set back to an older copy of its data.
cluster-forked = The cluster's history has forked.
cluster-gigabytes = { $size } GB
cluster-free-disk = Free disk
cluster-version = Version
cluster-what-to-do = What to do
cluster-page-cut-off = This page gets no answer from { $node }.
cluster-try-other-node = It shows the state of { $now }. Another node may know more.
cluster-raft-log = The log (Raft)
cluster-pbft-committee = The committee (PBFT)
cluster-leads-in-term = { $node } leads in term { $term }.
cluster-nobody-leads-in-term = No node leads in term { $term }.
cluster-committed-up-to = A majority has stored the log up to entry { $entry }.
cluster-newest-entry = Newest entry
cluster-seat = Seat
cluster-primary = Primary
cluster-signing = Signing
cluster-last-signed = Last signed
cluster-signatures-needed = { $quorum } of { $seats } seats must sign each one.
cluster-epoch-and-view = This is epoch { $epoch }, view { $view }.
cluster-waiting-for-certificate = Waiting for a certificate: { $count }
cluster-last-minutes = The last minutes
cluster-certificates = Certificates

## home

home-nothing-open-voting = Nothing is open for voting
home-open-votes = Open votes
home-more-votes-open = More votes are open
home-many-things-wait-you = Many things wait for you
home-nothing-waits-you = Nothing waits for you
home-one-thing-waits = { $count ->
    [one] One thing waits for you
   *[other] { $count } things wait for you
  }
home-votes-you-unless = { $delegate } votes for you unless you vote yourself.
home-asks-your-approval = { $person } asks for your approval.
home-asks-approval = { $person } asks for approval.
home-administrator-proposes = An administrator proposes it.
home-proposes = { $person } proposes it.
home-approval = Approval
home-vote-now-meeting = Vote now, in the meeting
home-kind-vote = Vote
home-voted = { $voted } of { $size } have voted
home-your-group-will = Your group will be deleted { $at }, with all its decisions. Until then, an owner can stop that, and you can <a>save a copy</a>.
home-you-will-find = You will find votes and approvals here.
home-see-all-decisions = See all decisions
home-until = Until { $until }
home-see-all-open-votes = See all open votes
home-meetings = Meetings
home-you-voted = You have voted
home-ballots-lost = The restore has lost your votes on these proposals
home-you-can-read = You can read these, but others decide them.
home-decided-lately = Decided lately
home-propose-something = Propose something
home-do-you-want = Do you want to be told when a vote opens?
home-enter-your-address = Enter your address
home-you-can-read-what = You can read what everybody may read. To vote, open the link of your invitation in this browser. If you have signed out, or have a recovery code, go to <a>Your keys</a>.
home-did-you-come = Did you come from a mail program? It may have a browser of its own. Copy the link into the browser in which you joined.

## invite

invite-invite-people = Invite people
invite-here-only-operator = Here only the operator invites people.
invite-only-owners-managers = Only owners and managers invite people.
invite-see-members = See the members
invite-invited = Invited: { $invited }.
invite-links-go-out-mail = Links that go out by mail: { $mailed }.
invite-send-each-link = Send each link below to its person, and to nobody else: whoever opens it joins under this name.
invite-download-links-table = Download the links as a table
invite-names = Names
invite-one-person-each = One person on each line. You can add a mail address, like: Ann Lee, ann@example.org
invite-list-members = Or a list of members
invite-excel-file-xlsx = An Excel file (.xlsx) or a CSV file, up to 20 MB.
invite-encoding = Encoding of a CSV file
invite-change-encoding-if-refused = Change this only if the file is refused. Then check that the names look right.
invite-check-before-you-invite = Check before you invite
invite-nobody-invited-yet = Nobody is invited yet
invite-lines-correct-first = Lines to correct first: { $problems }
invite-invite = To invite
invite-invited-before = Invited before
invite-members-already = Members already
invite-name = Name
invite-what-happens = What happens
invite-gets-link = Gets a link
invite-link-already = Has a link already
invite-member-already = Is a member already
invite-removed-gets-no-link = Was removed, and gets no link
invite-weight = Weight { $weight }
invite-table-shows-only = The table shows only the first rows.
invite-button = Invite
invite-these-other-people = These are other people with the same names
invite-removed-back = Invite removed members back
invite-back = Back
invite-not-joined-yet = Not joined yet: { $waiting }
invite-search-name = Search by name
invite-invited-by-on-asker-created = Invited by { $asker } on { $created }.
invite-new-key-asked = A new key was asked for by { $asker } on { $created }.
invite-link-works-until = The link works until { $until }.
invite-link-expired = The link has expired.
invite-goes-out-mail = It goes out by mail.
invite-not-mailed-address = It was not mailed: this address has had its one mail.
invite-not-mailed-todays = It was not mailed: today's mails are used up. Invite the same people again tomorrow.
invite-not-mailed-address-not = It was not mailed: the address is not valid.
invite-show-message = Show the message
invite-copy-message = Copy the message
invite-create-new-link = Create a new link? The earlier one stops working.
invite-new-link = New link
invite-revoke-link-stops = Revoke this link? It stops working at once.
invite-revoke = Revoke
invite-copied = Copied.
invite-these-first-search = These are the first of { $matches }. Search to find others.
invite-nobody-name-waiting = Nobody with this name is waiting.
invite-joined = Joined: { $joined }
invite-these-joined-last = These have joined last.
invite-see-all-members = See all members
invite-turn-javascript-page = Turn on JavaScript for this page. Your browser signs your requests, and its key never leaves it.
invite-browser-does-not = This browser does not know where people join. Enter the address on <a>Your keys</a> first.
invite-service-creates-links = The service that creates links does not answer. Try again in a moment.
invite-language = Language of the invitations

## inviting

inviting-operator = the operator
# A manager copies this message, and sends it.
invite-message =
    Hello { $name },

    You are invited to vote in { $group }. Open this link on the phone or computer on which you want to vote, and choose Join. The link is only for you, and works until { $until }.

    { $link }
keys-replacement-message =
    Hello { $name },

    With this link you can vote in { $group } again. Open it on your new phone or computer. It is only for you, and your new device works two days after you have opened it.

    { $link }

## join

join-use-recovery-code = Use a recovery code
join-join = Join { $cluster }
join-turn-javascript-browser = Turn on JavaScript, so that this browser can keep your key.
join-copy-whole-address = Or copy the whole address of this page and run { $command }.
join-page-open-inside = This page is open inside { $app }
join-your-key-would = Your key would stay in this app, and your usual browser could not vote. Choose <b>Open in browser</b> in the app’s menu, or copy the link into your usual browser.
join-you-join = You join as <b>{ $name }</b>.
join-you-add-device = You add this device for <b>{ $name }</b>. It can vote after one day. Until then, you can refuse it on your other device.
join-link-gives-new = This link gives <b>{ $name }</b> a new key in place of a lost one. The key works after two days. Until then, any of your earlier devices can refuse it.
join-there-no-password = There is no password. This browser keeps a key for you, and signs your votes with it.
join-somebody-else-uses = Somebody else uses this browser too. Both keys stay here, and you switch between them on <b>Your keys</b>. Each of you could then vote for the other.
join-button = Join
join-join-here-anyway = Join here anyway
join-join-browser-which = Join in the browser in which you will vote. A private window forgets the key, and a mail app may have a browser of its own.
join-recovery-code = Recovery code
join-recovery-code-26 = A recovery code has 26 letters and digits. Check that you have typed all of them.
join-code-does-not = This code does not work. Check each character, and type your id too if it stands next to the code. A code that was revoked never works again.
join-page-cannot-find = This page cannot find out whose code this is. Type the id that stands next to your code.
join-your-id = Your id
join-use-code = Use this code
join-without-code-ask = Without a code, ask whoever invited you for a new link. Your past votes stay valid.
join-code-right = This code is right.
join-code-right-but = This code is right, but still has to wait.
join-you-do-not = You do not need it now, because this browser has <a>a key of yours</a>.
join-one-moment = One moment …
join-you-joined = You have joined.
join-your-key-wait = Your key has to wait
join-works-from = It works from <b>{ $from }</b>.
join-you-can-close = You can close this page. After that time, open any page of { $cluster } in this browser, and you can vote.
join-delay-gives-you = The delay gives you time to refuse a key that is not yours. If a vote ends sooner, ask whoever runs this site to approve your key now.
join-link-no-invitation = This link has no invitation. Open the whole link that you got, also the part after { $code }. If you have pressed Join before, open the link again in this browser.
join-invitation-expired-ask = This invitation has expired. Ask for another one.
join-link-expired-create = This link has expired. Create another one on your other device.
join-invitation-used-already = This invitation was used already, in another browser. Vote there, or ask for another invitation.
join-if-you-joined = If you have joined before, you can <a>use your recovery code</a>.
join-you-could-not-join = You could not join: { $refusal }.
join-server-does-not = The server does not answer right now. Nothing is lost: try again in a moment, in this browser.
join-clock-device-wrong = The clock of this device is wrong. It says { $device-time }, but it is { $true-time }. Turn on automatic date and time in the device’s settings, and try again.
join-try-again = Try again
join-link-made-another = This link was made for another site. Tell whoever invited you.
join-browser-too-old = This browser is too old to create a key. Update it, or open this page in Chrome 137, Edge 137, Firefox 136, Safari 17, or a later version.
join-browser-cannot-keep = This browser cannot keep a key. Use a normal window instead of a private one, and allow cookies for this site. On an iPhone in Lockdown Mode, exclude this site from it. Firefox needs version 136 or later.
join-browsers-only-keep = Browsers only keep keys for pages with HTTPS. Ask whoever runs { $cluster } for an address that begins with { $code }.
join-copy-link-another-browser = Copy the link for another browser
join-copied = Copied.
join-browser-does-not = This browser does not let pages copy.

## joining

joining-key = this key

## keys

keys-your-recovery-code = Your recovery code
keys-make-recovery-code = To make a recovery code, turn on JavaScript.
keys-server-does-not = The server does not answer right now. Try again in a moment.
keys-browser-no-key = This browser has no key of yours. Go to <a>Your keys</a>.
keys-making-your-code = Making your code …
keys-you-can-vote = You can vote in this browser now. If you lose this device or delete the browser’s data, a recovery code lets you vote again. If you have a code already, it still works.
keys-make-a-recovery-code = Make a recovery code
keys-not-now = Not now
keys-browser-can-forget = A browser can forget your key, for example if you do not visit for a week. With this code you can vote again. Print it, write it down, or copy it into your password manager.
keys-recovery-code = Recovery code of <b>{ $name }</b> for { $title }
keys-use-open = To use it, open <b>{ $address }</b>
keys-works-from = It works from { $from }.
keys-whoever-code-can = Whoever has this code can vote for you. Keep it secret.
keys-if-page-asks = If the page asks for your id: { $agent_id }
keys-copy = Copy
keys-print = Print
keys-copied-paste-where = Copied. Paste it where you will find it again.
keys-i-saved-code = I have saved the code
keys-after-code-never = After that, the code is never shown again.
keys-clock-device-wrong = The clock of this device is wrong, so you cannot sign in. Turn on automatic date and time, and load this page again.
keys-key-browser-does = The key in this browser does not work any more. It may have been revoked. Go to <a>Your keys</a>.
keys-key-lost-in-restore = The cluster was restored to a time before this browser got its key. Open your invitation again, or ask for a new one.
keys-you-no-longer = You are no longer a member. To come back, ask for a new invitation.
keys-browser-your-key = This browser has your key, but could not sign in because the server does not answer.
keys-your-key-does = Your key does not work yet.
keys-see-why = See why
keys-new-device-recovery = A new device or recovery code will soon be able to vote for you. If you did not add it, <a>refuse it</a>.
keys-browser-may-forget = This browser may forget your key.
keys-save-recovery-code = Save a recovery code
keys-server-does-not-answer = The server does not answer right now. Load the page again in a moment.
keys-you-take-part = You take part as <b>{ $name }</b>. Each of your devices has a key of its own.
keys-these-pages-sign = These pages sign with your key file; { $command } revokes a key.
keys-you-new-key = You have a new key
keys-asked-worked-if = { $asked_by } asked for it, and it has worked since { $used_at }. If it is yours, revoke the device that you have lost. If it is not yours, revoke it, and tell whoever runs this site.
keys-i-checked-my-devices = I have checked my devices
keys-did-you-ask = Did you ask for a new key?
keys-asked-one-you = { $asked_by } asked for one for you on { $asked_at }. It works two days after somebody has opened its link, and can then vote for you. If you refuse it, no owner can ask for another one for 30 days.
keys-refuse-new-key = Refuse the new key
keys-browser = This browser
keys-device = Device
keys-from-link-which = From a link for which an owner asked.
keys-added = Added { $since }.
keys-key = Key { $id }
keys-rename = Rename
keys-name-device = Name of this device
keys-save = Save
keys-revoke = Revoke
keys-revoke-can-never = Revoke { $device }? It can never vote again. Votes that it has cast stay valid.
keys-yes-revoke = Yes, revoke it
keys-join-open-link = To join, open the link of your invitation in this browser. If you have joined in another browser, add this one on <b>Your keys</b> there.
keys-you-signed-out = You have signed out
keys-your-key-still-browser = Your key is still in this browser.
keys-sign = Sign in
keys-keys-wait = Keys that wait
keys-if-you-did = If you did not add one of these keys, refuse it.
keys-waits = Waits
keys-works-from-from = Works from { $from }
keys-refuse = Refuse
keys-another-device = Another device
keys-scan-qr-code = Scan a QR code with the other device, or open a link there. The device can vote after one day.
keys-qr-code-link = QR code of the link
keys-works-10-minutes = This works for 10 minutes. Show it to nobody else.
keys-link-other-device = The link for the other device
keys-copied = Copied.
keys-add-device = Add a device
keys-you-no-recovery-code = You have no recovery code.
keys-you-not-saved = You have not saved your recovery code yet.
keys-if-browser-loses = If this browser loses its key, a code on paper lets you vote again.
keys-you-code-if = You have a code. If you have lost it, make another one and revoke the old one above. A new code works after one day.
keys-get-recovery-code = Get a recovery code
keys-another-device-new = Another device, or a new recovery code
keys-browser-needs-address = For this, the browser needs the address of the registrar: the part of any invitation’s link before { $code }.
keys-address = Address
keys-continue = Continue
keys-others-who-use-browser = Others who use this browser
keys-switch = Switch to { $person }
keys-key-waits-browser = The key of { $person } waits in this browser.
keys-see-whether-works-yet = See whether it works yet
keys-whoever-can-use = Whoever can use this browser can vote for you. To share it with another member, open their invitation here, or <a>use their recovery code</a>.
keys-sign-out = Sign out
keys-after-you-sign = After you sign out, pages show only what everybody may read. Your key stays in this browser.
keys-delete-your-key = Delete your key from this browser
keys-without-another-device = Without another device or a recovery code, you cannot vote until you get a new link.
keys-yes-delete-key = Yes, delete the key
keys-help-lost-device = Help { $person } with a lost device
keys-another-device-recovery = With another device or a recovery code, they need no help. Otherwise you can create a replacement link.
keys-whoever-opens-link = Whoever opens the link can vote as { $person }.
keys-first-make-sure = So first make sure that it is really them who asks, for example by a call to a number that you know.
keys-new-device-works = The new device works two days after the link was opened. Until then, every earlier device of theirs shows a warning and can refuse it. All members see that you asked for it.
keys-create-replacement-link = Create a replacement link
keys-cancel = Cancel
keys-send-message = Send this message to { $person }
keys-take-back-revoke = To take it back, revoke it under <a>Invite people</a>.

## languages

languages-language = Language
# Every page shows this while the first line of its catalogue says that a model has translated it.
page-translated-by-model = A language model has translated these pages, and no speaker has reviewed them. If in doubt, <a>read them in English</a>.

## letter

letter-draft-comments-subject = New comments on the draft { $id }
letter-comments-subject = New comments on { $id }
letter-draft-suggestions-subject = New suggestions on the draft { $id }
letter-suggestions-subject = New suggestions on { $id }
letter-draft-both-subject = New comments and suggestions on the draft { $id }
letter-both-subject = New comments and suggestions on { $id }
letter-draft-comments-added = { $comments ->
    [one] Others have added { $comments } comment to the draft { $id }.
   *[other] Others have added { $comments } comments to the draft { $id }.
  }
letter-comments-added = { $comments ->
    [one] Others have added { $comments } comment to { $id }.
   *[other] Others have added { $comments } comments to { $id }.
  }
letter-draft-suggestions-added = { $suggestions ->
    [one] Others have added { $suggestions } suggestion to the draft { $id }.
   *[other] Others have added { $suggestions } suggestions to the draft { $id }.
  }
letter-suggestions-added = { $suggestions ->
    [one] Others have added { $suggestions } suggestion to { $id }.
   *[other] Others have added { $suggestions } suggestions to { $id }.
  }
letter-draft-both-added = { $comments ->
    [one] { $suggestions ->
        [one] Others have added { $comments } comment and { $suggestions } suggestion to the draft { $id }.
       *[other] Others have added { $comments } comment and { $suggestions } suggestions to the draft { $id }.
      }
   *[other] { $suggestions ->
        [one] Others have added { $comments } comments and { $suggestions } suggestion to the draft { $id }.
       *[other] Others have added { $comments } comments and { $suggestions } suggestions to the draft { $id }.
      }
  }
letter-both-added = { $comments ->
    [one] { $suggestions ->
        [one] Others have added { $comments } comment and { $suggestions } suggestion to { $id }.
       *[other] Others have added { $comments } comment and { $suggestions } suggestions to { $id }.
      }
   *[other] { $suggestions ->
        [one] Others have added { $comments } comments and { $suggestions } suggestion to { $id }.
       *[other] Others have added { $comments } comments and { $suggestions } suggestions to { $id }.
      }
  }
letter-if-you-did = If you did not expect this mail, ignore it. You will get no other.
letter-invitation-subject = You are invited to vote
letter-invitation =
    A group that votes on { $site } has invited you.

    1. To join, open this link in the browser in which you want to vote. It works once, so do not pass it on:

    { $link }

    2. If you want mail when a vote opens, open this link afterwards in the same browser:

    { $confirm }
letter-confirmation-subject = Confirm your mail address
# "Confirm" here, and "Your keys" below, must be the words on the pages.
letter-confirmation =
    Somebody wants to get mail about votes on { $site } at this address. If that was you, open this link and choose Confirm:

    { $confirm }
letter-key-requested-subject = Somebody has asked for a new key in your name
letter-key-requested =
    An owner of your group has asked for a replacement key for you. Whoever gets this key can vote in your name. It can work after two days, or earlier if an operator approves it.

    If you have lost your device and asked for help, you do not need to do anything. If not, refuse the key now under Your keys, in the browser in which you vote:

    { $keys }
letter-key-added-subject = A new key can vote in your name
letter-key-added =
    A new device or recovery code can now vote in your name.

    If it is yours, you do not need to do anything. If not, tell whoever runs { $site }, check your open votes, and revoke the key under Your keys:

    { $keys }
letter-erasure-subject = Your texts and your address will be erased
letter-erasure =
    You, an owner of your group or whoever runs { $site } has ordered that the texts that you wrote are erased. This usually happens after seven days, and also deletes your mail address.

    You will then get no mail about votes, and no warning if somebody asks for a key in your name. If you still want them, enter your address again afterwards:

    { $page }
letter-read-answer = Read and answer: { $page }
letter-vote-title = Vote: { $title }
letter-you-called-meeting = You are called to a meeting of { $group }:
letter-agenda = Agenda:
letter-read-proposals-give-proxy = Read the proposals, or give a proxy: { $page }
letter-meeting-title = Meeting: { $title }
letter-vote-open = A vote is open in { $group }:
letter-everybody-votes-again-round = Everybody in { $group } votes again, in round { $round }:
letter-read-vote = Read it and vote: { $page }
letter-reminder-title = Reminder: { $title }
letter-your-vote-still-missing = Your vote is still missing in { $group }:
letter-result-title = Result: { $title }
letter-vote-ended = A vote has ended in { $group }:
letter-see-count-proof = See the count and the proof: { $page }
letter-report-title = Report: { $title }
letter-your-report-decision-due = Your report on a decision is due in { $group }:
letter-did-effect-you-expected = Did it have the effect that you expected?
letter-read-report = Read it and report: { $page }
letter-budget-decided = The budget is decided.
letter-election-result = Result: { $sentences }
letter-voting-over = Voting is over.
letter-footer = Unsubscribe: { $unsubscribe }
letter-you-can-vote-until = You can vote until { $until }.

## live

live-show-what-new = Show what is new
live-news-about-page = News about this page
live-page-may-out-date = This page may be out of date.
live-you-offline-server = You are offline, or the server does not answer. It tries again by itself.
live-page-out-date = This page is out of date.
live-restored = <b>The cluster was restored from a backup</b> on { $at }. It has returned to { $time }, and what happened between these times is lost.

## look

look-change-look = Change the look
look-your-change-saved = Your change is saved.
look-title = Title
look-name-your-group = The name of your group, at the top of every page and in mails.
look-colour = Colour
look-links-buttons-like = For links and buttons, like #1d4f91. Leave it empty for the usual colour.
look-pick-colour = Pick a colour
look-footer = Footer
look-one-line-end = One line at the end of every page, such as your address.
look-save = Save
look-use-darker-colour = Use the darker colour
look-logo = Logo
look-set-logo-run = To set a logo, run { $command }.
look-choose-picture = Choose a picture
look-png-jpeg-webp = PNG, JPEG or WebP. A large picture is scaled down.
look-new-logo = The new logo
look-file-not-png = This file is not a PNG, JPEG or WebP picture. Save it as PNG, and choose it again.
look-save-logo = Save the logo
look-remove-logo = Remove the logo
look-address-name = Address and name
look-address-leads-your-group = The address <b>{ $host }</b> leads to your group.
look-operator-can-let = The operator can let an address of your own lead to your group.
look-change-name-commands = Change the name for commands
look-name-commands = Name for commands
look-commands-programs-find = Commands and programs find your group by this name, so tell whoever uses them. It can have the letters A to Z, digits and hyphens, but no spaces.
look-rename = Rename
look-only-owners-can = Only owners can change the look of their group.

## mail

mail-mail-about-votes = Mail about votes
mail-page-needs-key = This page needs the key of a browser. Open it at the address of { $cluster }, in the browser in which you joined.
mail-turn-javascript-page = Turn on JavaScript for this page.
mail-browser-no-key = This browser has no key of yours. Open this page in the browser in which you joined.
mail-browser-does-not = This browser does not know where people join. Enter that address on <a>Your keys</a> first.
mail-link-incomplete-copy = This link is incomplete. Copy the whole link from the mail, and open it again.
mail-your-address = Is this your address?
mail-mail-will-go = Mail for { $person } will go there, including warnings about new keys.
mail-will-get-mail = It will get mail about votes, including warnings about new keys.
mail-go-only-if = Go on only if nobody else has passed this link on to you.
mail-link-sent-somebody = This link was sent for somebody else. If you share this browser, switch to that person on <a>Your keys</a>, and open the link again.
mail-confirm = Confirm
mail-your-address-confirmed = Your address is confirmed
mail-you-get-mail = You get mail at <b>{ $confirmed }</b>.
mail-look-into-your-mailbox = Look into your mailbox
mail-open-link-mail = Open the link in the mail to <b>{ $pending }</b>. Until then, this address gets no mail about votes.
mail-address-gets-only = An address gets only one such mail, so look into your spam folder too. If your group has used up today’s mails, it comes tomorrow. If you were invited by mail, use the second link in your invitation.
mail-use-mail-you-already = Use the mail that you already have
mail-prevent-spam-we = To prevent spam, we send no further mail to <b>{ $pending }</b> until somebody answers the last one.
mail-find-invitation-confirmation = Find the invitation or the confirmation in that mailbox, and open its link for confirming in this browser. If you have unsubscribed, open the link <b>Unsubscribe</b> in any of our mails, and choose <b>Allow mail again</b>.
mail-if-all-these = If all these mails are gone, enter another address, or ask whoever runs { $cluster }.
mail-your-address-deleted = Your address is deleted. You get no more mail.
mail-mail-not-turned = Mail is not turned on for your group. Whoever runs { $cluster } can turn it on. <a>The first page</a> always lists the votes that wait for you.
mail-we-tell-you = We tell you when a vote opens, when your vote is still missing, how a vote has ended, and when somebody asks for a key in your name.
mail-mail-address = Mail address
mail-other-members-owners = Other members and the owners of your group do not see it.
mail-another-address-replaces = Another address replaces your present one once you have confirmed it.
mail-send-confirmation = Send a confirmation
mail-delete-my-address = Delete my address

## meeting

meeting-meeting-can-called = A meeting can be called at any time, without a period of notice.
meeting-notice-must-given = { $days ->
    [one] Notice must be given one day ahead.
   *[other] Notice must be given { $days } days ahead.
  }
meeting-there-no-quorum = There is no quorum: whoever is present decides.
meeting-vote-opens-only = A vote opens only if { $share } of the members are present or represented.
meeting-vote-opens-only-if = { $members ->
    [one] A vote opens only if at least { $members } member is present or represented.
   *[other] A vote opens only if at least { $members } members are present or represented.
  }
meeting-vote-opens-only-if-members = { $members ->
    [one] A vote opens only if { $share } of the members, and at least { $members } member are present or represented.
   *[other] A vote opens only if { $share } of the members, and at least { $members } members are present or represented.
  }
meeting-there-no-proxies = There are no proxies.
meeting-member-can-hold = { $most ->
    [one] A member can hold one proxy.
   *[other] A member can hold { $most } proxies.
  }
meeting-votes-count-members-weights = Votes count with the members' weights.
meeting-every-member-one-vote = Every member has one vote.
meeting-meeting-votes-only = A meeting votes only on what its notice has named.
meeting-meeting-can-also = A meeting can also vote on proposals that its notice has not named.
meeting-vote-ends-second = { $seconds ->
    [one] A vote ends { $seconds } second after its last call, and cannot be appealed.
   *[other] A vote ends { $seconds } seconds after its last call, and cannot be appealed.
  }
meeting-secret-vote-proxies = In a secret vote, proxies count neither as votes nor for the quorum.
meeting-member-members-present = { $present ->
    [one] { $present } member was present when voting opened.
   *[other] { $present } members were present when voting opened.
  }
meeting-when-voting-opened = When voting opened, { $present } were present and { $represented } represented by proxy.
meeting-chair = Chair
meeting-secretary = Secretary
meeting-deputy-chair-if = Deputy chair, if you want one
meeting-write-share-members = Write the share of the members like 25 % or 1/3.
meeting-write-days-notice = Write the days of notice as a whole number.
meeting-write-number-members = Write the number of members as a whole number.
meeting-write-number-proxies = Write the number of proxies as a whole number.
meeting-write-seconds-last = Write the seconds of the last call as a whole number.
meeting-notice-can-most = The notice can be at most 365 days, and a last call must take 15 to 600 seconds.
meeting-write-days-vote = Write the days for this vote as a whole number.
meeting-rules-meetings = Rules for meetings
meeting-all-members-vote = All members vote on these rules, and they need the majority of a significant decision.
meeting-check-rules = Check the rules
meeting-open-voting = Open voting
meeting-enter-title = Enter the title.
meeting-enter-place = Enter the place.
meeting-enter-day-time = Enter the day and the time when the meeting starts.
meeting-write-hours-whole-number = Write the hours as a whole number.
meeting-meeting-can-take = A meeting can take 1 to 24 hours.
meeting-choose-chair = Choose the chair.
meeting-choose-secretary = Choose the secretary.
meeting-officers-must-differ = Choose a different person for each office.
meeting-check-meeting = Check the meeting
meeting-deputy-chair = Deputy chair
meeting-place = Place: { $place }
meeting-none-can-change = None of this can change or be erased afterwards. Nobody is told until you give notice.
meeting-plan = Plan it
meeting-wording-takes-place-motion = This wording takes the place of the motion.
meeting-most-votes-win = The most votes win. After a tie, a lot is drawn.
meeting-put-meeting = Put it to the meeting
meeting-no-notice-yet = No notice yet
meeting-called = Called
meeting-going = Going on
meeting-over = Over
meeting-called-off = Called off
meeting-name-changed-erased = { $name } (the name has changed or was erased since)
meeting-from-weight-instead = From { $vote } on, the weight of { $name } was { $after } instead of { $before }.
meeting-from-could-vote-weight = From { $vote } on, { $name } could vote, with the weight { $weight }.
meeting-from-could-not-vote = From { $vote } on, { $name } could not vote.
meeting-cancelled = { $officer } cancelled it: { $reason }
meeting-committee-certified-outcome = The committee has certified the outcome of { $id }.
meeting-sign-minutes = Sign the minutes
meeting-amended = This is { $motion } as { $amendment } has amended it.
meeting-amendment-decides-only-wording = This is an amendment of { $motion }. It decides only the wording.
meeting-replaced = { $copy } has replaced it.
meeting-not-notice-meeting = This was not in the notice of the meeting.
meeting-lot-recorded = { $winners }: by lot, recorded by { $chair } and { $witness }.
meeting-recorded-lot-counts = { $chair } has recorded a lot for { $winners }. It counts once another member has confirmed it.
meeting-mark-replaced = Replaced
meeting-decided-lot = Decided by lot
meeting-decided = Decided
meeting-last-call-end = { $seconds ->
    [one] Last call: end in { $seconds } second
   *[other] Last call: end in { $seconds } seconds
  }
meeting-open-vote = Open the vote
meeting-i-saw-lot-drawn = I saw this lot drawn
meeting-who-votes-you = Who votes for you?
meeting-member-is-members-are-present-present = { $present ->
    [one] { $present } member is present.
   *[other] { $present } members are present.
  }
meeting-present-voted = { $voted } of { $present } present have voted.
meeting-voting-ended-ballots = Voting has ended. The ballots are being counted.
meeting-from-until-latest = From { $start } until { $end } at the latest.
meeting-go-back = Go back
meeting-chair-chair = Chair: { $chair }.
meeting-deputy = Deputy: { $deputy }.
meeting-secretary-secretary = Secretary: { $secretary }.
meeting-propose-rules-meetings = Propose rules for meetings
meeting-plan-meeting = Plan a meeting
meeting-take-numbers-from = Take the numbers from the statutes of your group.
meeting-days-notice = Days of notice
meeting-quorum-share-members = Quorum, as a share of the members
meeting-hint-share = Like 25 % or 1/3. Leave it empty for none.
meeting-quorum-number-members = Quorum, as a number of members
meeting-leave-empty-none = Leave it empty for none.
meeting-proxies-one-member = Proxies that one member can hold
meeting-0-there-no-proxies = With 0, there are no proxies.
meeting-seconds-last-call = Seconds of the last call
meeting-vote-stays-open = A vote stays open this long after the chair has called for the last votes.
meeting-votes-count-with-the-members-weights = Votes count with the members’ weights
meeting-vote-only-what = Vote only on what the notice has named
meeting-days-voting-these-rules = Days for voting on these rules
meeting-title = Title
meeting-label-place = Place
meeting-start = Start
meeting-time-zone = The time zone is { $zone }.
meeting-hours-can-take = Hours that it can take
meeting-no-vote-possible = No vote is possible afterwards, so leave time to spare.
meeting-minutes = Minutes: { $title }
meeting-meeting-ended = The meeting ended { $time }.
meeting-these-minutes-not-final = These minutes are not final.
meeting-two-chair-deputy = Two of the chair, the deputy and the secretary must sign them.
meeting-notice = Notice
meeting-gave-notice = { $name } gave notice { $time }.
meeting-none-given = None was given.
meeting-attendance = Attendance
meeting-came = Came { $time }.
meeting-left = Left { $time }.
meeting-gave-proxy = Gave a proxy to { $holder }.
meeting-votes = Votes
meeting-there-none = There were none.
meeting-notes = Notes
meeting-rules = Rules
meeting-they-adopted-which = { $members ->
    [one] They were adopted in <a>{ $proposal }</a>, in which { $voted } of { $members } member voted.
   *[other] They were adopted in <a>{ $proposal }</a>, in which { $voted } of { $members } members voted.
  }
meeting-electors-their-weights = The electors and their weights have not changed since.
meeting-then = Since then:
meeting-there-such-change = { $count ->
    [one] There is { $count } such change in all.
   *[other] There are { $count } such changes in all.
  }
meeting-signatures = Signatures
meeting-signed = Signed by { $signer }.
meeting-digest-these-minutes = The digest of these minutes is { $digest }.
meeting-nobody-written-minutes-yet = Nobody has written the minutes yet.
meeting-write-minutes = Write the minutes
meeting-change-notes = Change the notes
meeting-write-what-lists = Write what the lists above do not say, such as that a winner has declined. A change removes the signatures.
meeting-save-draft = Save the draft
meeting-print = Print
meeting-save-file-check = <a>Save the file</a> to check all of this yourself, with { $command }.
meeting-belongs-meeting = This belongs to the meeting <a>{ $title }</a>.
meeting-propose-amendment = Propose an amendment
meeting-still-missing-more = Still missing: { $names } and { $unnamed } more.
meeting-still-missing = Still missing: { $names }.
meeting-give-proxy = Give a proxy
meeting-another-member-can = Another member can vote for you in <a>{ $title }</a>, once they have accepted it on that page. If you vote yourself, your own ballot counts.
meeting-you-given-your = You have given your proxy to { $holder }. In a vote that is open already, only your own ballot can replace it.
meeting-withdraw-proxy = Withdraw the proxy
meeting-give-the-proxy = Give the proxy
meeting-choose-somebody = Choose somebody.
meeting-meeting-called-off = This meeting is called off.
meeting-members-not-been = The members have not been called yet. A manager adds the proposals, and then gives notice.
meeting-meeting-over = This meeting is over.
meeting-minutes-button = Minutes
meeting-i-am-here = I am here
meeting-count-left-out = The count left out a ballot, so everybody votes again.
meeting-your-vote-recorded = Your vote is recorded.
meeting-see = See it
meeting-vote = Vote
meeting-everybody-sees-count = Everybody sees the count, so the last call begins only when all who are present have voted.
meeting-cancel-vote = Cancel this vote
meeting-reason-minutes = Reason for the minutes
meeting-cancel-the-vote = Cancel the vote
meeting-room = In the room
meeting-last-result = Last result
meeting-draw-lot-room = Draw a lot in the room.
meeting-who-which-won = { $seats ->
    [one] Who has won it?
   *[other] Which { $seats } have won it?
  }
meeting-you-can-record = You can record it only once, and another member must confirm it.
meeting-record-lot = Record the lot
meeting-you-marked-present = You are marked as present.
meeting-next-vote-appears = The next vote appears here by itself.
meeting-see-next-vote = To see the next vote, load this page again.
meeting-proxies = Proxies
meeting-votes-you-unless = { $holder } votes for you unless you vote yourself.
meeting-holder-cannot-vote = { $holder } can no longer vote for you. Vote yourself, or give your proxy to somebody else.
meeting-not-accepted-your = { $holder } has not accepted your proxy yet, so it does not count.
meeting-asks-you-vote = { $giver } asks you to vote for them in this meeting.
meeting-accept-proxy = Accept the proxy
meeting-decline = Decline it
meeting-you-also-vote = You also vote for { $giver }
meeting-give-proxy-back = Give the proxy back
meeting-agenda = Agenda
meeting-there-nothing-vote-yet = There is nothing to vote on yet.
meeting-amendment-comes-first = Its amendment comes first.
meeting-take-off-agenda = Take it off the agenda
meeting-add-motion-election = Add a motion or an election
meeting-give-notice = Give notice
meeting-votes-notice-names = Votes that the notice names
meeting-members-see-meeting = The members see the meeting on their first page, and get a mail if they have asked for mails. The notice cannot change or be erased.
meeting-more = More
meeting-change-withdraw-your-proxy = Change or withdraw your proxy
meeting-page-projector = Page for a projector
meeting-rules-meeting = Rules of this meeting
meeting-ends-latest = It ends { $ends_at } at the latest.
meeting-leave-meeting = Leave the meeting
meeting-if-you-go = If you go without saying so, you count as present.
meeting-i-leave = I leave
meeting-end-meeting = End the meeting
meeting-has-no-chair = Nobody can chair this meeting any more. An owner of the group can end it.
meeting-call-meeting-off = Call the meeting off
meeting-cannot-undone = This cannot be undone.
meeting-end-now = End it now
meeting-meetings = Meetings
meeting-meeting-members-vote = In a meeting, members vote in one room, and a chair opens and closes each vote. There has been none yet.
meeting-earlier-meetings = Earlier meetings
meeting-members-adopted-them = The members adopted them in <a>{ $adopted_by }</a>.
meeting-before-first-meeting = Before the first meeting, all members vote on its rules: the notice, the quorum and the proxies. The rules take effect once that decision is carried out, which usually takes four days.
meeting-propose-other-rules = Propose other rules
meeting-propose-rules = Propose rules
meeting-amendment = Amendment: it decides only the wording
meeting-amendment-title = Amendment: { $title }
meeting-amendment-has-passed = An amendment has passed. The new wording still needs a vote.
meeting-added-candidates = The chair added later: { $names }.
meeting-check-moved-changes = The amendment made these changes. Check that the wording below has all of them.
meeting-items-before = Items before the votes, one on each line
meeting-items-after = Items after the votes
meeting-lacks-quorum = Too few members are present for this vote.
meeting-lot-fell-on = The lot fell on { $winners }.
meeting-move-to-new-wording = Move it to the new wording
meeting-needs-run-off = A seat is still empty, so this needs a run-off.
meeting-new-candidates = New candidates, one on each line
meeting-not-joined = { $count } invited, but not joined, and so not counted.
meeting-open-at-least-until = This vote stays open at least until { $time }.
meeting-proxy-accepted = Accepted { $time }.
meeting-proxy-ended = Ended { $time }.
meeting-proxy-waits = A proxy waits for your answer.
meeting-put-again = Put it again
meeting-puts-again = This puts { $earlier } again.
meeting-quorum = { $present } present, { $represented } represented, { $needed } of { $members } needed.
meeting-stopped-for-good = A vote that is cancelled after a visible ballot cannot be put again in this meeting.
meeting-take-part-now = You can take part now.
meeting-too-late = The meeting ends before this vote could.
meeting-vote-blocks-room = This vote must stay open for { $duration }. Meanwhile no other vote can open, and the meeting cannot end.
meeting-who-still-stands = Who still stands? Keep at least one.
meeting-too-few-for-secrecy = A secret vote needs at least { $needed } ballots, or it decides nothing. Present: { $present }.
meeting-left-without-vote = The meeting has not voted on { $items }.
meeting-not-voted-on = Not voted on
meeting-came-too-often = You have come and gone too often to be marked as present again. You can still vote.

## member

member-role = Role
member-groups = Groups
member-weight = Weight
member-reputation = Reputation
member-some-votes-weighted = { $reputation }. Some votes are weighted by it.
member-votes-through = Votes through
delegate-person-on-subject = { $person } on { $subject }
member-also-votes = Also votes for
member-joined = Joined
member-invited = Invited by
member-operator = The operator
member-new-keys = New keys
member-asked-one = { $asker } asked for one on { $at }.
member-id = Id
member-let-vote-you = Let { $person } vote for you
member-name = Name
member-name-others-see = Name that others see
member-rename = Rename
member-remove-from = Remove from { $group }
member-add-group = Add to a group
member-vote-can-limited = A vote can be limited to a group. A new name creates one: use A to Z, digits and hyphens, like garden-team.
member-add = Add
member-change-role = Change the role
member-if-they-lose = If they lose their device, or leave
member-help-lost-device = Help with a lost device
member-only-operator-can = Only the operator can give them a new key.
member-remove-member = Remove this member
member-leave-group = Leave the group
member-erase-texts = Erase texts
member-erases-reasons-votes = This erases the reasons for votes and overrides, the appeals and the reports of { $person }, after seven days and not before the decisions are final. The name, votes, signatures and the audit log stay, and so do the member's proposals and messages that were sent.
member-text-texts-erased = { $count ->
    [one] { $count } text was erased.
   *[other] { $count } texts were erased.
  }
member-order-withdrawn = An order was withdrawn.
member-ordered-order-does = Ordered for { $erasure }. The order does not cover what was written after { $erasure2 }.
member-keep-texts = Keep the texts
member-erase-later-texts = To erase later texts too, give a new order once this one has ended. Or choose to keep the texts, and order again at once: the seven days then begin again.
member-erase-all-texts = Erase all texts
member-reader = Reader
member-reads-but-cannot = reads, but cannot vote or propose
member-member = Member
member-votes-proposes = votes and proposes
member-manager = Manager
member-also-invites-people = also invites people and manages groups
member-owner = Owner
member-also-gives-roles = also gives roles and removes members
member-may-not-propose = { $role }, may not propose
member-suspended = { $role }, suspended
member-no-longer-member = No longer a member
member-everybody = Everybody
member-there-nobody-here = There is nobody here that you can see.
member-nobody-name = Nobody has this name.
member-does-not-work-yet = It does not work yet.
member-added = It was added.
member-member-refused = The member refused it.
member-former-member = (former member)
member-weights-unused = Votes here do not use weights, unless voters spend credits or a meeting's rules say so.
member-weights-in-categories = Only { $categories } votes use weights, unless voters spend credits or a meeting's rules say so.
member-you-not-voted = You have not voted in these open votes. Their quorum stays as it is.
member-they-not-voted = They have not voted in these open votes. This does not lower the quorum, and a vote can end at once if it waits only for them.
member-this-also-ends = This also ends:
member-ends-delegations = Voting for { $names }.
member-ends-office = An office in the meeting { $meeting }. Without a chair or a deputy, an owner can only end it.
member-ends-proxies = The proxies of { $names } for the meeting { $meeting }.
member-ends-draft = The right to submit the draft { $draft }. An owner or a manager can take it over.
member-ends-invitations = Invitations that are still open: { $count }.
member-their-delegate-counts = their delegate counts for them only if the delegate has voted already.
member-you-only-owner = You are the only owner. Without one, no member could give roles, remove somebody or review an appeal.
member-first-open-members = First open <a>Members</a>, and make somebody else an owner.
member-members = Members
member-delegation-ended = A delegation has ended
member-no-longer-votes = <b>{ $to }</b> no longer votes for you on { $subject }. Vote yourself, or choose somebody else.
member-hide = Hide this
member-you-also-vote = You also vote for { $received }, unless they vote themselves.
member-who-votes-you = Who votes for you
member-votes-you-until = <b>{ $to }</b> votes for you on { $subject } until { $until }, unless you vote yourself.
member-votes-you-unless = <b>{ $to }</b> votes for you on { $subject }, unless you vote yourself.
member-end = End this
member-search = Search
member-role-groups = Role and groups
member-show-more = Show more
member-leave-the-group = Leave the group?
member-remove = Remove { $person }?
member-you-can-no = You can no longer vote, propose or read anything private, not even in votes that are open. The votes that you have cast stay valid.
member-they-can-no = They can no longer vote, propose or read anything private, not even in votes that are open. The votes that they have cast stay valid.
member-cannot-undone-come = This cannot be undone. To come back, you need a new invitation.
member-cannot-undone-come-back = This cannot be undone. To come back, they need a new invitation.
member-leave = Leave
member-remove-button = Remove
member-cancel = Cancel
member-change-the-role-of-person = Change the role of { $person }?
member-take-vote-away-from = Take the vote away from { $person }?
member-make-owner = Make { $person } an owner?
member-make-manager = Make { $person } a manager?
member-make-member = Make { $person } a member?
member-now = Now
member-afterwards = Afterwards
member-reader-cannot-vote = A reader cannot vote, not even in votes that are open. The votes that they have cast stay valid. You can give the vote back later.
member-owner-can-also = An owner can also change your role, and remove you.
member-your-own-role = This is your own role. Only another owner or the operator can give it back to you.
member-take-vote-away = Take the vote away

## minutes

minutes-voted-others = Voted: { $voted }, and others.
minutes-voted = Voted: { $voted }.
minutes-through-delegate = Through a delegate: { $delegated }.
minutes-minutes = Minutes
minutes-minutes-of-title = Minutes of { $title }
minutes-decisions = The decisions of { $day }.
minutes-decisions-from = The decisions from { $first } to { $last }.
minutes-from = From
minutes-to = To
minutes-show = Show
minutes-print = Print
minutes-page-does-not = This page does not reach the beginning of the period.
minutes-show-earlier-decisions = Show earlier decisions
minutes-nothing-decided-time = Nothing was decided in this time.
minutes-save-files-count = Save the files to count all of them yourself
minutes-proposed = Proposed by { $author } as { $id }.
minutes-closed = Closed { $at }.
minutes-servers-signed-result = The servers have signed the result as audit entry { $entry }, with the hash { $hash }.
minutes-it-is-at = It is at { $address }.

## mirror

mirror-mirror = Mirror of { $cluster }
mirror-pages = Pages
mirror-decisions = Decisions
mirror-about-mirror = About this mirror
mirror-read-only-copy = This is a read-only copy.
mirror-last-updated = It was last updated on { $at }.
mirror-not-complete-yet = It is not complete yet.
mirror-committee-last-confirmed-history = The committee last confirmed its history on { $at }.
mirror-round = Round { $round }.
mirror-not-last-result-proposal = This is not the last result of this proposal.
mirror-see-last-one = See the last one
mirror-arbiter-decided-votes = The arbiter has decided this, since the votes did not.
mirror-round-follows = Round { $next } follows.
mirror-voting-ended = Voting on { $proposal } ended on { $closed_at }.
mirror-time-appeals-ends = The time for appeals ends on { $until }. Only the cluster can tell you whether there is one.
mirror-count-round = The count of round { $round }
mirror-count = The count
mirror-nobody-voted-voting = Nobody voted, since voting never opened.
mirror-proposal = The proposal
mirror-why = Why
mirror-proof = Proof
mirror-committee-certified-result = The committee has certified this result.
mirror-mirror-counted-ballots = This mirror has counted the ballots again, and got the same one.
mirror-you-need-not = You need not trust the mirror: { $command } checks these files on your own computer.
mirror-certificate = The certificate
mirror-all-ballots = All ballots
mirror-other-results-proposal = Other results of this proposal
mirror-round-round = Round { $round }
mirror-copies-public-decisions = It copies the public decisions of { $cluster }, counts their ballots again, and compares its history with that of other mirrors. Open votes and members are only on the cluster.
mirror-alarms = Alarms
mirror-alarm = Alarm
mirror-none = None
mirror-decisions-restore-lost = Decisions that a restore has lost
mirror-lost-certificate = Certificate
mirror-copy = The copy
mirror-neighbours = Neighbours
mirror-mirror-knows-no = This mirror knows no other, so it cannot notice if the cluster shows others another history.
mirror-mirror-only-public = A mirror has only public decisions that are certified. Open votes and members are on the cluster.
mirror-there-nothing-here = There is nothing here
mirror-closings = Closings
mirror-last-sync-failed = Last sync failed
mirror-cluster = Cluster
mirror-cluster-id = Cluster id
mirror-incarnation = Incarnation
mirror-audit-entries = Audit entries
mirror-cosigned-checkpoint = Cosigned checkpoint
mirror-key-cosigner = Key of the cosigner
mirror-closed = { $id } closed at { $time } as { $outcome }.
mirror-answers-audit-entry = { $entries ->
    [one] It answers, and has { $entries } audit entry.
   *[other] It answers, and has { $entries } audit entries.
  }
mirror-answers-no-checkpoint = It answers, and has no checkpoint.
mirror-does-not-answer = It does not answer.
mirror-mirror-not-counted = This mirror has not counted the ballots yet.
mirror-mirror-no-room-ballots = This mirror has no room for the ballots.
mirror-text-due-erased = The text is due to be erased, or this mirror's source has removed it.
mirror-mirrors-recount-does = This mirror's recount does not confirm the certified result.
mirror-later-result-same = A later result of the same round has replaced this one.
mirror-cluster-no-longer = The cluster no longer shows this decision to everybody.
mirror-text-erased = The text was erased.
mirror-operator-mirror-removed-text = The operator of this mirror has removed the text.

## notes

notes-cancel = Cancel
notes-send = Send
notes-these-words-deleted = These words were deleted.
notes-show-title = Show in the title
notes-show-text = Show in the text
notes-show-options = Show in the options
notes-accepted = Accepted
notes-rejected = Rejected
notes-title = In the title
notes-options = In the options
notes-remove = Remove:
notes-add = Add:
notes-accept = Accept
notes-reject = Reject
notes-reply = In reply to { $author }
notes-reply-button = Reply
notes-delete-everybody = Delete this for everybody?
notes-delete = Delete
notes-nobody-supports-draft-yet = Nobody supports the draft yet.
notes-member-supports-members = { $count ->
    [one] { $count } member supports the draft, among them { $names }.
   *[other] { $count } members support the draft, among them { $names }.
  }
notes-supports-support-draft = { $count ->
    [one] { $names } supports the draft.
   *[other] { $names } support the draft.
  }

## outcome

outcome-decided-under-appeal = Decided, under appeal
outcome-decided = Decided
outcome-not-open-yet = Not open yet
outcome-is-open = Open
outcome-approved-under-appeal = Approved, under appeal
outcome-approved = Approved
outcome-arbiter = With the arbiter
outcome-stopped-review = Stopped for review
outcome-too-few-voted = Too few voted
outcome-too-few-supporters = Too few supporters
outcome-no-decision = No decision
outcome-never-opened = Never opened
outcome-under-appeal = { $words }, under appeal
outcome-funded = { $funded } of { $options } funded
outcome-funded-names = Funded: { $names }.
outcome-nothing-decided = nothing is decided
outcome-vote-did-not = the vote did not decide, so an arbiter does
outcome-too-many-votes = too many votes are in doubt, so an administrator reviews them
outcome-time-over-before = the time was over before voting opened
outcome-count-left-out-votes = the count has left out votes
outcome-approved-first = it was approved first
outcome-against-equal-tie = for and against are equal: a tie approves under this policy.
outcome-against-equal-tie-does = for and against are equal: a tie does not approve.
outcome-no-option-majority-needs = no option has the majority that it needs
outcome-nobody-elected-no = nobody is elected, since no option is ahead of “None of these”
outcome-until = Until { $until }
outcome-opens = Opens { $opens }
outcome-approved-refused = { $favour } approved, { $against } refused.
outcome-against = { $favour } for, { $against } against.
outcome-voted = { $total } voted.
outcome-proposed = Proposed by { $author }
outcome-for-of-present = { $favour } of { $present } present voted for it, { $against } against.

## outcomes

outcomes-no-decision-carried = No decision was carried out yet.
outcomes-reports-word-those = Reports are the word of those who wrote them.
outcomes-if-approved-action = If an approved action ran, it ended without an error. That says nothing about its effect.
outcomes-only-newest-proposal = { $analysed ->
    [one] Only the newest proposal is counted.
   *[other] Only the newest { $analysed } proposals are counted.
  }
outcomes-worked = Worked
outcomes-ran = Ran
outcomes-failed = Failed
outcomes-no-report = No report
outcomes-no-rule = No rule
outcomes-category = By category
outcomes-heading-category = Category
outcomes-author = By author
outcomes-heading-author = Author
outcomes-rule = By rule
outcomes-heading-rule = Rule
parameters-title = Parameters
parameters-none = No vote has set a parameter here.
parameters-name = Name
parameters-value = Value
parameters-version = Version
parameters-decided = Decided
parameters-more = Show more
outcomes-outcomes = Outcomes
outcomes-reports-decisions = The reports on decisions
outcomes-carried-out = Carried out
outcomes-overdue = Overdue
outcomes-overdue-reports = Overdue reports
outcomes-due = Due { $due }
outcomes-proposed = Proposed by { $author }.
outcomes-nobody-recorded-carried-out = Nobody has recorded that it was carried out.
outcomes-how-good-forecasts = How good the forecasts were

## page

page-not-accepted = This was not accepted
page-there-nothing-here = There is nothing here that you can see
page-if-link-brought = If a link brought you here, open it in the browser in which you joined.
page-deleted = This was deleted
page-cluster-cannot-answer-now = The cluster cannot answer now
page-may-choosing-leader = It may be choosing a leader. Nothing is lost.
page-too-many-requests = Too many requests came from you
page-wait-moment = Wait a moment.
page-page-cannot-shown = This page cannot be shown
page-you = For you
page-decisions = Decisions
page-members = Members
page-cluster = Cluster
page-skip-content = Skip to the content
page-pages = Pages
page-your-keys = Your keys
page-mail = Mail
page-you-new-key = You have a new key for which { $asked_by } has asked.
page-check-your-devices = Check your devices
page-asked-new-key = { $asked_by } has asked for a new key for you. If you do not want it, <a>refuse it</a>.
page-you-offline-node = You are offline, or this node does not answer.
page-times-utc = Times are in UTC.
page-times-your-time-zone = Times are in your time zone.
page-served-node = Served by node { $node } of { $cluster }.
page-own-data = This node reaches no leader, so it shows only what it has stored.
page-entries-not-sent = This page has kept your unsent entries.

## picker

picker-members = Members
picker-there-nobody-choose = There is nobody to choose.
picker-nobody-you-can = Nobody that you can choose has this name.
member-count = { $count ->
    [one] { $count } member
   *[other] { $count } members
  }
picker-these-first-member = { $all ->
    [one] These are the first of { $all } member. Search to find others.
   *[other] These are the first of { $all } members. Search to find others.
  }
picker-search = Search
picker-joined = Joined { $joined }

## problem

problem-if-browser-may = If this is that browser, it may have forgotten your key.
problem-use-your-recovery-code = Use your recovery code

## proof

proof-no-other-servers = No other servers check the results here.
proof-text-voted-erased = The text that was voted on is erased, so it cannot be compared with the result.
proof-answers-stay-hidden = The answers stay hidden, so nobody can count them.
proof-about-request-title = It is about the request with this title
proof-about-text-shown-here = It is about the text shown here
proof-text-page = the text on this page
proof-outcome-page = the outcome on this page
proof-count-page = the count on this page
proof-no-proof = No proof
proof-result-proven = This result is proven
proof-servers-check-each = The servers that check each count have signed it
proof-your-computer-counted = { $ballots ->
    [one] Your computer has counted the only ballot again
   *[other] Your computer has counted all { $ballots } ballots again
  }
proof-names-times-list = Names, times and the list of votes are shown as the server reports them.
proof-result-not-proven = This result is not proven
proof-does-not-match = This does not match: { $why }. Do not rely on it, and tell whoever runs { $cluster }.
proof-not-verified = Not verified
proof-servers-signed-result = The servers have signed this result
proof-servers-counting-again = The servers are counting again
proof-result-not-checked = This result is not checked
proof-check-their-signatures = To check their signatures here, turn on JavaScript. Or run { $command } and { $other_command }.
proof-your-vote-counted = Your vote was counted
proof-your-browser-known = Your browser has known these servers since you joined. It checked their signatures, and did not count the votes again.
proof-your-browser-checked = Your browser checked the signatures, but took this site's word for who the servers are.
proof-signed-result-does = The signed result does not match what this page shows. Do not rely on it, and tell whoever runs { $cluster }.
proof-your-browser-could = Your browser could not check the signatures. Load the page again, or use another browser.
proof-your-browser-does = Your browser does not know the servers that signed it. They may have been replaced after a failure. Ask whoever runs { $cluster } how to check it.
proof-takes-longer-than = This takes longer than usual. The page keeps waiting.
proof-save-files-count = Save the files to count them yourself
proof-check-with-command = To check them, save <a>the genesis document</a> as { $file }, and run:

## proposal

proposal-you-cannot-vote-now = You cannot vote now
proposal-round-voting-ended = This round of voting has ended, and there is no result yet.
proposal-browser-no-key-yours = This browser has no key of yours
proposal-vote-open-page = To vote, open this page in the browser in which you joined. Mail programs often have a browser of their own: copy the link into yours.
proposal-you-can-read = You can read this, but not vote on it
proposal-you-reader-group = You are a reader in this group. An owner can make you a member who votes.
proposal-you-not-among = You are not among those who decide this. Whoever joins after voting has opened takes part from the next vote on.
proposal-voting-not-opened-yet = Voting has not opened yet.
proposal-voting-could-not-open = Voting could not open: { $reason }.
proposal-this-is = This is { $series }.
proposal-author-chose-who-votes = The author chose who votes on this.
proposal-if-you-delegated = If you have delegated, vote yourself.
proposal-opens = Opens { $opens }.
proposal-vote-until = Vote until { $until }.
proposal-why = Why
proposal-options = Options
proposal-your-vote-recorded = Your vote is recorded
proposal-final = It is final.
proposal-you-can-change = You can change it until voting ends.
proposal-voting-waits-you = <b>Voting waits for you:</b> everybody else has voted or is represented.
proposal-change-your-vote = Change your vote
proposal-show-exact-reason = Show the exact reason
proposal-how-decided = How it is decided
proposal-your-signature-valid = Your signature is valid only for exactly this text and these rules.
proposal-show-them-word-word = Show them word for word

## propose

propose-who-decides = Who decides?
propose-draft-already-submitted = This draft was already submitted as { $id }.
propose-only-owner-can = Only its owner can submit this draft, in the browser in which they joined.
propose-elect = { $title }: elect { $name }
propose-one-candidate-people = With one candidate, people vote for or against. The form now asks that. Look over the title, or choose another kind of answer and add a second option.
propose-your-proposal-cannot = Your proposal cannot be checked now. All that you typed is still here, so try again in a moment.
propose-amount = Amount ({ $name })
propose-enter-amount-whole = Enter the amount for { $name } as a whole number above 0, like 1500.
propose-amount-name-amount = Amount ({ $name }): { $amount }
propose-run-off = Run-off: { $title }
propose-enter-title = Enter a title.
propose-title-character-characters-shorten = { $found ->
    [one] The title has { $found } character. Shorten it to { $title_chars_max }.
   *[other] The title has { $found } characters. Shorten it to { $title_chars_max }.
  }
propose-write-time-until = Write the time until the report like 180 days.
propose-give-least-two-options = Give at least two options.
propose-give-most-options = Give at most { $options_max } options.
propose-line-options-repeats = Line { $number } of the options repeats “{ $name }”.
propose-only-vote-which = Only a vote in which people choose options can need such a majority.
propose-write-how-many = Write how many each voter can choose as a number from 1 to { $options }, which is the number of options.
propose-write-how-many-elected = Write how many are elected as a number from 1 to { $options }, which is the number of options.
propose-line-options-no = Line { $number } of the options, “{ $line }”, has no name. Write it before the cost, like “Trees: 1500”.
propose-line-options-needs = Line { $number } of the options, “{ $line }”, needs a cost at its end: a whole number above 0, without cents, like “Trees: 1500”.
propose-give-short-currency = Give a short currency, like € or CHF.
propose-enter-budget-whole = Enter the budget as a whole number above 0, like 5000.
propose-some-sums-others = Some sums are in { $currency } and others in { $other }. Use only one of them.
propose-line-options-costs = Line { $number } of the options costs { $amount }, which is more than the whole budget.
propose-must-after-voting-opens = { $event } must be after voting opens.
propose-must-future = { $event } must be in the future.
propose-enter-day-time = Enter the day and the time when voting opens.
propose-time-when-voting-opens = The time when voting opens
propose-enter-day-time-when = Enter the day and the time when voting ends.
propose-time-when-voting-ends = The time when voting ends
propose-choose-most-members-groups = Choose at most { $chosen_max } members or groups.
propose-you-chosen-members = You have chosen members by name and also in another way. Use only one way.
propose-vote-between-options = A vote between options is always ordinary. Ask for or against instead.
propose-write-how-many-must = Write how many must vote like 4 people, 50 % or 2/3.
propose-write-rounds-number = Write the rounds as a number, like 2.
propose-write-share-votes = Write the share of the votes that it needs like 75 % or 2/3.
propose-vote-counted-way = A vote that is counted in this way cannot be secret. You can hide the answers until voting ends.
propose-write-how-much = Write how much a missing vote counts like 1/10 or 10 %.
propose-write-how-long = Write how long it must be passing like 7 days or 12 hours.
propose-voting-must-last = Voting must last longer than the time for which it must be passing.
propose-people-must-see = People must see whether it is passing, so the answers cannot be hidden.
propose-write-how-often = Write how often the vote repeats as a number, like 2.
propose-say-how-often = Say how often the vote repeats.
propose-number-votes-must = The number of votes must be from 2 to { $repeats_max }.
propose-enter-day-time-when-votes = Enter the day and the time when the votes stop.
propose-time-when-votes-stop = The time when the votes stop
propose-give-either-number = Give either the number of votes, or the time when they stop.
propose-vote-repeats-cannot = A vote that repeats cannot end at one time. Choose how many days it lasts.
propose-secret-vote-cannot-repeat = A secret vote cannot repeat.
propose-computer = that of this computer
propose-present = (at present { $needed } of { $electors })
propose-present-can-vote = At present, { $size } can vote. Enter a number from 1 to { $size }, or a share like 50 %.
propose-too-few-for-secrecy = Too few can vote for a secret vote: { $size }, and it needs { $needed }.
propose-write-how-many-must-vote = Write how many must vote as a share, like 50 % or 2/3.
propose-you-can-only = You can only ask for more voters than the rules do. Enter at least { $people } people or { $percent } %, or nothing.
propose-you-can-only-ask = You can only ask for more voters than the rules do. Enter at least { $percent } %, or nothing.
propose-you-can-only-ask-larger = You can only ask for a larger share than the rules do, which is { $share }.
propose-vote = A vote
propose-a-vote-category = A { $category } vote
propose-only-one-round = { $vote } has only one round. Leave the rounds empty.
propose-most-round-rounds = { $allowed ->
    [one] { $vote } has at most { $allowed } round.
   *[other] { $vote } has at most { $allowed } rounds.
  }
propose-lasts-least = { $vote } lasts at least { $least_s }.
propose-round-rounds-lasts-least = { $rounds ->
    [one] { $vote } with { $rounds } round lasts at least { $least_s }.
   *[other] { $vote } with { $rounds } rounds lasts at least { $least_s }.
  }
propose-lasts-most = { $vote } lasts at most { $voting_period_max_s }.
propose-options = Options
propose-one-option-each-line = One option on each line.
propose-write-cost-end = Write the cost at the end of each line, like “Trees: 1500”.
propose-title = Title
propose-text = Text
propose-you-can-use = You can use **bold**, *italics*, ## headings, - lists and [words](https://address).
propose-submit-your-draft = Submit your draft
propose-choose-other-settings = Choose the other settings here. To change the title, the text or the options, go <a>back to the draft</a>.
propose-amend-motion = Amend the motion
propose-write-whole-motion = Write the whole motion as it should be. The meeting votes on this wording first.
propose-what-do-you = What do you want to decide?
propose-meeting-whose-chair = This is for <a>a meeting</a>, whose chair opens and closes the vote.
propose-there-problem = There is a problem
propose-you-not-signed = You are not signed in. To propose something, use the browser in which you joined, or go to <a>Your keys</a>.
propose-you-can-read = You can read in this group, but not propose. An owner can change your role.
propose-run-off-between = This is a run-off between the leading options of <a>{ $original }</a>.
propose-copy-without-votes = This is a copy of <a>{ $original }</a>, without its votes.
propose-look-over-times-settings = Look over its times and settings.
propose-draft-options-vote = The draft has options. A vote for or against leaves them out.
propose-budget = Budget
propose-currency = Currency
propose-like-chf-you = Like € or CHF. You can leave it empty.
propose-how-many-elected = How many are elected?
propose-leave-empty-single-winner = Leave it empty for a single winner.
propose-how-many-can = How many can each voter choose?
propose-leave-empty-no-limit = Leave it empty for no limit.
propose-raise-shares-spend = Raise the shares to spend what is left over
propose-what-if-options-tied = What if options are tied?
propose-if-tie-decides = If a tie decides nothing, you can hold a run-off.
propose-add-none-these = Add “None of these”. If it wins, the seat stays empty.
propose-what-does-need-win = What does it need to win?
propose-what-does-option = What does an option need to win?
propose-if-none-you = If none has it, you can hold a run-off.
propose-large-amount-needs = A large amount needs a larger majority. Leave it empty if there is none.
propose-who-sees-answers = Who sees the answers?
propose-let-only-some = Let only some members decide
propose-choose-members-name = Choose members by name, or choose groups. If you choose nobody, everybody decides.
propose-all-members-kind = Or all members of a kind
propose-whole-groups = Or whole groups
propose-only-people-no-programs = Only people, and no programs
propose-more-settings = More settings
propose-when-does-voting-open = When does voting open?
propose-everybody-can-always = Everybody can always see who has voted.
propose-server-does-not = This server does not allow secret votes. Ask its operator to allow them.
propose-secret-votes-need = Secret votes need a committee, which this server lacks. Ask its operator for one.
propose-what-does-need-pass = What does it need to pass?
propose-share-votes-needs = Share of the votes that it needs
propose-hint-threshold = Like 80 % or 4/5. Leave it empty for the usual rule.
propose-how-rankings-counted = How are rankings counted?
propose-how-important = How important is it?
propose-more-important-decision = A more important decision needs a larger majority.
propose-how-many-must-vote = How many must vote?
propose-like-4-people = Like 4 people, 50 % or 2/3. Leave it empty for the usual rule.
propose-how-much-does = How much does a missing vote count against it?
propose-like-1-10 = Like 1/10 of a vote. A low turnout then needs a larger majority.
propose-approve-early-once = Approve it early once it has been passing for
propose-like-7-days = Like 7 days. Until then, people can change their votes.
propose-how-many-rounds-most = How many rounds at most?
propose-after-round-without = After a round without a decision, people vote again.
propose-repeat-vote = Repeat this vote
propose-repeat-every = Repeat every
propose-unit = Unit
propose-after-days-weeks = After days, weeks or months, a vote opens at the same time of day in { $zone }.
propose-number-votes-all = Number of votes in all
propose-votes-stop = Or the votes stop
propose-why-do-you-propose = Why do you propose it?
propose-what-effect-do = What effect do you expect?
propose-like-no-leaks-winter = Like “No leaks this winter”.
propose-report-effect-after = Report on the effect after
propose-like-180-days = Like 180 days, from the end of voting.
propose-check-before-you-open = Check before you open it
propose-write-others-first = Write it with others first

## questions

questions-nobody-can-comment = Nobody can comment during a hidden or secret vote, since a comment could reveal an answer.
questions-comments-can-added = Comments can be added only while a proposal is in review or in voting.
questions-questions-answers = Questions and answers
questions-proposal-written-draft = This proposal was written in <a>a draft</a>.
questions-read-comment-all-comments = { $count ->
    [one] Read the comment
   *[other] Read all { $count } comments
  }
questions-ask-answer-question = Ask or answer a question
questions-read-comments = Read the comments
questions-ask-question = Ask a question
questions-questions-about = Questions about { $title }
questions-nobody-asked-anything = Nobody has asked anything.
questions-your-question-answer = Your question or answer
questions-not-signed = Not signed.
questions-comments-not-part = Comments are not part of the proposal, and nobody votes on them. Only members of your group see them.

## refusal

refusal-unknown-proposal = there is no such proposal
refusal-unknown-member = there is no such member
refusal-not-in-electorate = you were not among the voters when voting opened
refusal-voter-removed = your membership has ended, so you cannot vote
refusal-below-awareness-floor = your reported level of awareness is too low for this vote
refusal-voter-suspended = a decision has suspended you, so you cannot vote
refusal-voter-not-named = this proposal names its voters, and you are not one of them
refusal-voter-filtered-out = this vote is only for certain groups or kinds of members, and you are not among them
refusal-voter-not-attested = you can vote only after the registrar has confirmed your key
refusal-voter-joined-later = you joined after voting had opened; you can take part in later votes
refusal-voter-not-decider = this proposal affects all spaces, and you are not one of those who decide on that
refusal-key-too-new = this proposal affects all spaces, and somebody else gave you this key less than seven days ago
refusal-key-cannot-replace = you have already voted in this secret vote, and a key that somebody else gave you during the vote cannot change that
refusal-voter-left-group = you are no longer in a group that this request asks
refusal-already-voted = you have already voted in this round
refusal-newer-vote-counts = a newer vote of yours counts already; check the clock of this device, and vote again
refusal-voting-not-open = voting has not opened yet
refusal-voting-opens-later = voting opens at { $time }
refusal-voting-closed = voting is over
refusal-invalid-choice = this answer is not possible in this vote
refusal-nothing-chosen = choose at least one option, or abstain
refusal-equal-ranks = give each place to only one option
refusal-credits-on-both-sides = spend your credits on only one side, for or against
refusal-too-many-credits = { $credits ->
    [one] you have { $credits } credit, and cannot spend { $spent }
   *[other] you have { $credits } credits, and cannot spend { $spent }
  }
refusal-vote-is-secret = this vote is secret, and your ballot was not encrypted; load the page again
refusal-too-many-replacements = { $max ->
    [one] in a secret vote, you can change your vote at most once
   *[other] in a secret vote, you can change your vote at most { $max } times
  }
refusal-no-room-for-reasons = the space has no room left; vote with a shorter reason, or ask an operator for more room
refusal-ballots-deleted = the ballots of this vote were deleted
refusal-signed-other-content = what you have signed no longer matches; load the page again
refusal-wrong-clock = the signature is too old or too new; check the clock of this device, and try again
refusal-bad-signature = the signature is not valid
refusal-key-not-yours = this key is not one of yours, or it has ended
refusal-key-in-use = this key belongs to a member already
refusal-too-many-keys = { $max ->
    [one] a member can have at most { $max } key; end one that is no longer used
   *[other] a member can have at most { $max } keys; end one that is no longer used
  }
refusal-too-many-former-keys = this member has had too many keys; ask an administrator for help
refusal-unknown-key = the member has no such key
refusal-last-key = this is the member’s last key, so it cannot be ended
refusal-key-not-given = you can refuse only a key that somebody else gave you in the last seven days
refusal-key-cannot-refuse = you can refuse a new key only with a key that you had before
refusal-may-not-change-key = you may not change the keys of this member
refusal-text-too-long = { $field }: this is too long; its length is { $found }, and the limit is { $max }
refusal-wrong-length = { $field }: the length must be from 1 to { $max }
refusal-not-one-line = { $field }: write one line of text, without special characters
refusal-out-of-range = { $field }: choose a value from { $least } to { $most }
refusal-field-required = the rules require a value for { $field }
refusal-not-a-name = a name can have 1 to 64 letters from A to Z, digits and the signs . _ : -, and must begin with a letter or a digit
refusal-time-passed = this time has already passed
refusal-opens-too-late = voting must open by { $latest }
refusal-deadline-out-of-range = voting must end between { $earliest } and { $latest }
refusal-period-out-of-range = voting must last between { $least_s } and { $most_s }
refusal-too-many-rounds = { $max ->
    [one] this vote can have at most { $max } round
   *[other] this vote can have at most { $max } rounds
  }
refusal-option-count = { $max ->
    [one] a vote on options needs from 2 to { $max } option
   *[other] a vote on options needs from 2 to { $max } options
  }
refusal-option-twice = an option is listed twice
refusal-threshold-too-low = the majority must be more than half of the votes
refusal-threshold-below-rules = this kind of proposal needs a majority of at least { $least }
refusal-quorum-below-rules = the rules ask for a quorum of at least { $least }, and a proposal can only raise it
refusal-method-too-weak = a proposal of this importance needs the usual way of counting
refusal-options-too-important = a vote on options cannot have this importance; choose the option in an ordinary vote first, and then vote for or against it
refusal-tier-not-met = this amount needs a larger majority or more approvals than the proposal asks for
refusal-too-few-voters = { $min ->
    [one] this vote needs at least { $min } voter, but has only { $found }
   *[other] this vote needs at least { $min } voters, but has only { $found }
  }
refusal-too-many-voters = { $max ->
    [one] a proposal can have at most { $max } voter
   *[other] a proposal can have at most { $max } voters
  }
refusal-elector-not-attested = { $member } can vote only after the registrar has confirmed their key
refusal-empty-group = nobody is in the group { $group }
refusal-nobody-has-power = none of the voters has any voting power
refusal-repeats-with-deadline = a vote that repeats needs a length instead of a fixed end
refusal-repeats-without-end = { $max ->
    [one] a vote that repeats must take place from 2 to { $max } time
   *[other] a vote that repeats must take place from 2 to { $max } times
  }
refusal-repeats-too-soon = each vote must end before the next one opens
refusal-secret-not-allowed = secret votes are not allowed here
refusal-secret-not-ready = the committee cannot hold a secret vote at present
refusal-secret-method = a secret vote cannot be counted in this way
refusal-secret-repeats = a vote that repeats cannot be secret
refusal-secret-rounds = a secret vote has only one round
refusal-secret-against-rules = the rules of this space do not work with a secret vote
refusal-too-many-open = { $max ->
    [one] you can have at most { $max } open proposal; wait until one has ended
   *[other] you can have at most { $max } open proposals; wait until one has ended
  }
refusal-may-not-propose = you may not make proposals at present
refusal-not-your-proposal = you may not do this with somebody else’s proposal
refusal-vote-of-electors = this vote belongs to its voters by now; only a manager or an administrator can cancel it
refusal-wrong-status = this is not possible in the present state of the proposal; load the page again
refusal-too-early = this is possible from { $time } on
refusal-too-late = this was possible until { $time }
refusal-not-certified = the committee has not confirmed the result yet; try again in a moment
refusal-already-appealed = you have already appealed against this decision
refusal-too-many-appeals = { $max ->
    [one] { $max } voter has appealed already, and the review is running
   *[other] { $max } voters have appealed already, and the review is running
  }
refusal-may-not-appeal = only the voters of a proposal can appeal against it
refusal-may-not-review = only reviewers and administrators can decide on an appeal
refusal-delegation-to-self = you cannot delegate to yourself
refusal-delegation-circle = your vote would come back to you, or be passed on too often; delegate to somebody else
refusal-delegation-too-long = { $max ->
    [one] votes would be passed on more than once; delegate to somebody who votes
   *[other] votes would be passed on more than { $max } times; delegate to somebody who votes
  }
refusal-member-exists = the id { $member } is taken
refusal-member-removed = { $member } is no longer a member
refusal-readers-may-not = you can only read here; an owner of the space can give you another role
refusal-may-not-change-members = you may not add or remove this member
refusal-may-not-give-roles = only owners of the space can give roles
refusal-may-not-change-groups = only managers and owners of the space can change groups
refusal-group-of-rule = only owners can change the group { $group }, since a rule for approvals names it
refusal-too-many-groups = { $max ->
    [one] a member can be in at most { $max } group
   *[other] a member can be in at most { $max } groups
  }
refusal-may-not-rename = only the member and owners of the space can change this name
refusal-space-limit = the space has reached one of its limits; an operator can raise it
refusal-space-closed = the space is closed, because it will be deleted
refusal-forbidden = you may not do this
refusal-may-not-change-look = only operators and owners of the space can change its look
refusal-not-a-colour = this is not a valid colour
refusal-colour-too-pale = text in this colour is too pale to read; use a darker one, such as { $colour }
refusal-logo-format = the logo must be a PNG, JPEG or WebP image
refusal-logo-animated = the logo must not be animated
refusal-logo-too-large = the logo is too large; scale it down
refusal-draft-not-found = this does not exist any more, or you may not see it
refusal-draft-deleted = this was deleted
refusal-draft-forbidden = you may not make this change
refusal-key-unknown-after-restore = the cluster does not know this key; a restore has lost the keys that were added between { $returned_to } and { $at }
refusal-draft-too-large = { $found ->
    [one] this is too long; it would have { $found } byte, and the limit is { $max }
   *[other] this is too long; it would have { $found } bytes, and the limit is { $max }
  }
refusal-draft-full = there is no room for more, since the limit of { $max } is reached
refusal-draft-version-unknown = your last changes have not arrived here yet; keep your text and try again
refusal-draft-submitted = the draft has become a proposal, and cannot be changed any more
refusal-too-many-drafts = { $max ->
    [one] you can own at most { $max } draft; submit or delete one
   *[other] you can own at most { $max } drafts; submit or delete one
  }
refusal-may-not-write = you can read here, but not write
refusal-comments-paused = nobody can comment during a hidden or secret vote
refusal-comments-closed = this proposal takes no comments now
refusal-search-empty = there is no word to search for
refusal-search-too-long = the search is too long; use fewer words
refusal-meeting-may-not-take-part = only members who can vote may take part in a meeting
refusal-meeting-may-not-call = only managers and owners can call a meeting
refusal-meeting-may-not-preside = only the chair and the deputy can do this
refusal-meeting-may-not-keep-minutes = only the chair, the deputy and the secretary can write or sign the minutes
refusal-meeting-unknown = your space has no such meeting
refusal-meeting-no-rules = the members have not adopted rules for meetings yet
refusal-meeting-rules-changed = the members have changed the rules since this meeting was planned; plan it again
refusal-meeting-rules-not-alone = the rules for meetings must be the only content of their proposal
refusal-meeting-planned = this meeting is planned already
refusal-meeting-length = a meeting must end after it starts, within a day
refusal-meeting-too-far-ahead = a meeting can be planned at most a year ahead
refusal-meeting-same-officer = the chair, the deputy and the secretary must be different members
refusal-meeting-no-voter = { $member } is not a member who can vote
refusal-meeting-short-notice = { $days ->
    [one] the rules ask for { $days } day of notice, so the meeting can start at { $earliest } at the earliest
   *[other] the rules ask for { $days } days of notice, so the meeting can start at { $earliest } at the earliest
  }
refusal-meeting-noticed = notice of this meeting was given already
refusal-meeting-not-noticed = nobody has given notice of this meeting
refusal-meeting-not-an-item = the agenda can list only proposals for this meeting whose vote has not opened
refusal-meeting-over = the meeting is over
refusal-meeting-not-over = the meeting is not over yet; end it first
refusal-meeting-full = the meeting has no room for more of these, since the limit of { $max } is reached
refusal-meeting-no-proxies = the rules for meetings allow no proxies
refusal-meeting-own-proxy = you cannot give a proxy to yourself
refusal-meeting-holds-proxy = you hold a proxy, and cannot pass it on; give it back first
refusal-meeting-gave-proxy = you have given a proxy, and cannot hold one; withdraw yours first
refusal-meeting-no-proxy = { $member } has not given you a proxy for this meeting
refusal-meeting-too-many-proxies = { $max ->
    [one] the rules let a member hold at most { $max } proxy
   *[other] the rules let a member hold at most { $max } proxies
  }
refusal-meeting-unfit-setting = a vote in a meeting cannot have this setting: { $setting }
refusal-meeting-deadline = voting must end at the latest end of the meeting, { $time }
refusal-meeting-same-text = { $proposal } has the same text or is a copy of it, and a meeting votes on a text only once
refusal-meeting-foreign-proposal = { $proposal } is not a proposal for this meeting
refusal-meeting-not-on-agenda = the rules allow only votes that the notice has named
refusal-meeting-chair-opens = only the chair or the deputy can open a vote of a meeting
refusal-meeting-chair-cancels = only the chair or the deputy can cancel a vote of a meeting
refusal-meeting-vote-running = { $proposal } has no result yet
refusal-meeting-no-quorum = { $found ->
    [one] { $found } member is present or represented, and the quorum is { $needed }
   *[other] { $found } members are present or represented, and the quorum is { $needed }
  }
refusal-meeting-no-time-left = this vote must last { $period_s }, and the meeting ends before that
refusal-meeting-unsigned = the meeting was planned before there was a committee, which cannot check it; plan it again
refusal-meeting-round-not-open = this round of voting is not open
refusal-meeting-last-call-begun = the last call has begun, and cannot be repeated or withdrawn
refusal-meeting-visible-answers = everybody sees the count of this vote, so it ends when all who are present have voted
refusal-meeting-needs-reason = somebody has voted, so the minutes need a reason
refusal-meeting-not-amendable = { $proposal } cannot be amended, since it is not a motion for or against whose vote is still to come
refusal-meeting-other-settings = this proposal must have the voting method, quorum and settings of { $proposal }
refusal-meeting-amendment-not-passed = { $proposal } has not passed as an amendment of this motion
refusal-meeting-other-wording = this proposal must have exactly the wording of { $proposal }
refusal-meeting-amended = { $proposal } amends this motion; vote on it first, and put the amended motion if it passes
refusal-meeting-other-candidates = this proposal must have the texts of { $proposal }, and only candidates who are left in it
refusal-meeting-unsigned-copy = the chair must sign this proposal
refusal-meeting-no-tie = { $proposal } has not ended in an undecided tie
refusal-meeting-lot-options = the lot must name { $count } of the tied options
refusal-meeting-lot-recorded = the lot of this vote was recorded already
refusal-meeting-lot-witness = another member who is present must confirm the same lot
refusal-meeting-minutes-signed = the minutes are signed, and cannot change
refusal-meeting-other-draft = this is not the newest draft of the minutes; read them again
refusal-meeting-misplaced-entry = the entry does not belong at this place in the record of the meeting
refusal-meeting-only-wording = this amendment has decided only the wording of { $proposal }, so there is nothing to carry out
refusal-busy = there are too many requests; wait a moment, and try again
refusal-no-leader = the cluster cannot answer now; try again in a moment
refusal-outcome-unknown = it is not certain whether this has arrived; send it again, since nothing is done twice
refusal-ballot-held = your vote is not recorded yet, but it may still count; send it again to find out
refusal-field-title = title
refusal-field-description = description
refusal-field-reason = reason
refusal-field-name = name
refusal-field-report = report
refusal-field-agenda = agenda
refusal-meeting-overtaken = the amendment { $proposal } has changed the wording already. Put the motion again, and move this amendment to the new wording
refusal-meeting-count-seen = the vote { $proposal } was cancelled while everybody saw its count, so this meeting cannot vote on it again

## registrar

registrar-request-requests-pending = { $max ->
    [one] { $max } request is pending already; try again after an operator has decided on some
   *[other] { $max } requests are pending already; try again after an operator has decided on some
  }
registrar-operator-refused-your = an operator has refused your request; ask them why, or log in if this registrar offers it
registrar-invitation-incomplete-changed = the invitation is incomplete or was changed, or is from another registrar: copy the whole link
registrar-invitation-another-cluster = the invitation is for another cluster
registrar-invitation-expired-ask = the invitation has expired; ask for another one
registrar-invitation-another-key = the invitation is for another key
registrar-registration-damaged-not = the registration is damaged, or is not signed with the new agent's key
registrar-registration-does-not = the registration does not match the invitation
registrar-file-larger-than-mb = the file is larger than { $size } MB
registrar-another-list-being = another list is being read; try again in a moment
registrar-file-did-not = the file did not arrive within { $seconds } s
registrar-nobody-invited-correct = nobody was invited; correct the doubtful rows first
registrar-space-room-more = { $free ->
    [one] the space has room for { $free } more person, not for { $new }; revoke invitations that are not needed, or ask the operator
   *[other] the space has room for { $free } more people, not for { $new }; revoke invitations that are not needed, or ask the operator
  }
# $meaning is one of the messages registrar-column-*.
registrar-column = Column “{ $heading }”: { $meaning }.
# $format is one of the messages registrar-format-*.
registrar-file = The file is { $format }.
registrar-problem-in-line = Line { $line }: { $reason }
registrar-only-owners-can = only owners can give weights and ask for replacement keys
registrar-nobody-id-invited = nobody with this id was invited to your space
registrar-only-owners-managers = only owners and managers look after invitations
registrar-only-operator-invites = only the operator invites to the space `default`
registrar-only-operator-can = only the operator can make or replace an invitation that gives a role
registrar-person-joined-already = this person has joined already
registrar-only-whoever-made = only whoever made this invitation can renew it
registrar-invitation-already-been-used = the invitation has already been used
registrar-only-operator-can-revoke = only the operator can revoke this link
registrar-member-key-keys = { $max ->
    [one] this member has { $max } key already; ask the operator to revoke the lost ones
   *[other] this member has { $max } keys already; ask the operator to revoke the lost ones
  }
registrar-newer-invitation-replaced = a newer invitation has replaced this one; use the latest link
registrar-invitation-revoked-ask = the invitation was revoked; ask for another one
registrar-space-invitation-does = the space of the invitation does not exist any more
registrar-link-incomplete-changed = the link is incomplete or was changed: copy the whole link
registrar-link-expired-create = the link has expired; create another one
registrar-link-another-site = the link is for another site
registrar-key-neither-works = this key neither works nor waits; ask for another link
registrar-key-refused-link = this key was refused, or its link was revoked; you need a new link
registrar-you-key-keys = { $max ->
    [one] you have { $max } key already; revoke one of them first
   *[other] you have { $max } keys already; revoke one of them first
  }
registrar-member-removed = the member was removed
registrar-column-name = name
registrar-column-first-name = first name
registrar-column-middle-name = middle name
registrar-column-last-name = last name
registrar-column-mail = mail address
registrar-column-id = id
registrar-column-weight = voting weight
registrar-column-other = not used
registrar-list-is-markup = this is a web page or XML, not a table; export the list as CSV or .xlsx
registrar-list-is-json = this is JSON, not a table; export the list as CSV or .xlsx
registrar-list-is-vcard = this is an address book (vCard), not a table; export the list as CSV or .xlsx
registrar-list-names-nobody = the list names nobody
registrar-list-more-than = { $max ->
    [one] the list has more than { $max } row; split it
   *[other] the list has more than { $max } rows; split it
  }
registrar-line-list-more = { $max ->
    [one] line { $line }: the list has more than { $max } column
   *[other] line { $line }: the list has more than { $max } columns
  }
# In all these messages, keep quoted headings like "Name", "Weight", "Email" and "id" in English: the registrar looks for them.
registrar-line-not-clear = line { $line }: it is not clear which column has the names; give it the heading "Name", or use two columns "First name" and "Last name"
registrar-sheet-no-heading = the sheet "{ $sheet }" has no heading like "Name"; add one, or move the sheet with the members to the front
registrar-line-two-columns = line { $line }: two columns have a heading like "{ $heading }"; rename or remove one of them
registrar-kind-file-cannot = this kind of file cannot be read; save the list as CSV or .xlsx
registrar-file-larger-than = the file is larger than { $size } MB; split it
registrar-row-longer-than = the row is longer than { $size } MB; remove columns
registrar-workbook-too-large = the workbook is too large when it is unpacked; save the sheet as CSV of at most { $size } MB
registrar-workbook-damaged-open = the workbook is damaged; open it and save it again
registrar-choose-encoding = the text is not valid { $encoding }; choose its encoding, like windows-1252, save it in Excel as "CSV UTF-8", or upload the workbook (.xlsx) itself
registrar-quotation-mark-missing = a quotation mark is missing
registrar-fault-in-line = line { $line }: { $reason }
registrar-name-missing = the name is missing
registrar-looks-like-title = "{ $cell }" looks like a title, a total or a note; remove the row, or add a mail address or an id if it is a member
registrar-looks-like-title-heading = "{ $cell }" looks like a title or a heading; remove the row, or give the list the heading "Name"
registrar-not-single-name = "{ $cell }" is not a single name; check that the row fits the headings
registrar-several-names = "{ $cell }" seems to be several people; put each on a line of its own, or write the name without commas
registrar-not-an-address = "{ $cell }" is not a mail address; correct it, or leave it out
registrar-name-damaged-letters = the name "{ $name }" has damaged letters; correct it, or save the list as .xlsx
registrar-name-longer-than = { $max ->
    [one] the name is longer than { $max } character
   *[other] the name is longer than { $max } characters
  }
registrar-cell-too-long = a cell is too long for a name, a mail address, an id or a weight
registrar-row-more-cells = the row has more cells than there are headings; put quotation marks around a text that contains the separator
registrar-mail-address-wrong = the mail address is in the wrong column; check that the row fits the headings
registrar-row-above-headings = the row is above the headings; move it below them, or remove it
registrar-not-valid-id = "{ $cell }" is not a valid id; use letters from A to Z, digits, dots and hyphens, or leave the cell empty
registrar-weight-not-whole = the weight "{ $cell }" is not a whole number from 1 to { $max }, without a dot or a comma
registrar-only-owner-can = only an owner can give somebody a weight other than 1
registrar-line-same-id = line { $line } has the same id
registrar-line-seems-same = line { $line } seems to be the same person; if they are two, add something to a name that tells them apart
registrar-id-belongs-correct = the id belongs to "{ $name }"; correct the id or the name
registrar-may-who-invited = this may be "{ $name }", who was invited before; if so, remove the row or put { $id } into a column "id"; if not, list both people, with names that tell them apart
registrar-list-does-not = The list does not change the weights of people who have joined.
registrar-new-people-get = New people get generated ids, not those in the list.
registrar-check-line-name = Check that line { $line } has the name "{ $name }".
registrar-list-no-headings = The list has no headings, so its first row is read as a person.
registrar-two-rows-read-headings = Two rows were read as headings: { $lines }.
registrar-titles-repeated-headings-skipped = Titles and repeated headings were skipped: { $lines }.
registrar-first-last-name-missing = The first or the last name is missing: { $lines }.
registrar-mail-address-missing = The mail address is missing or not valid: { $lines }.
registrar-weight-missing-taken = The weight is missing, and is taken as 1: { $lines }.
registrar-rows-same-name = Rows with the same name are taken as different people: { $lines }.
registrar-everybody-gets-one = Everybody gets one vote. To weight votes by "{ $heading }", rename that column to "Weight".
registrar-addresses-under-not = The addresses under "{ $heading }" are not used. If they are the members' own, rename that column to "Email".
registrar-sheet-name = "{ $name }"
registrar-only-sheet-read-not = Only the sheet "{ $name }" was read, not { $later }.
registrar-workbook-hidden-filtered = The workbook has hidden or filtered rows. They are read like all others.
registrar-format-workbook = an Excel workbook, sheet "{ $name }"
registrar-format-names = a name on each line, in { $encoding }
registrar-format-commas = a table with commas, in { $encoding }
registrar-format-semicolons = a table with semicolons, in { $encoding }
registrar-format-tabs = a table with tabs, in { $encoding }
registrar-format-other = a table with { $sign } between cells, in { $encoding }
registrar-more-lines = { $count } more
# $lines is a list like "3, 4 and 9", and $count is its length. The result is the $lines of the notes above.
registrar-lines = { $count ->
    [one] line { $lines }
   *[other] lines { $lines }
  }
registrar-login-took-too = this login took too long, is already finished, or began in another browser
registrar-too-many-people = too many people are logging in at the moment; try again in a few minutes
registrar-login-provider-cannot-used = the login provider cannot be used: { $reason }
registrar-login-provider-says = the login provider says: { $reason }
registrar-person-without-name = a person without a name
registrar-not-admitted-address = you are logged in as { $account }, but only { $who } may join, with a verified email address
registrar-not-admitted-organisation = you are logged in as { $account }, but only people of another organisation may join
registrar-not-admitted-group = you are logged in as { $account }, but only members of { $groups } may join
registrar-log-in = Log in
registrar-title = Take part
registrar-back-start = Back to the start
registrar-there-no-such-page = There is no such page.
registrar-log-another-account = Log in with another account
registrar-address-gets-no = This address gets no further invitation or request to confirm it, unless you allow that.
registrar-allow-mail-again = Allow mail again
registrar-you-will-get = You will get no more mail about votes, and no warning if somebody asks for a key in your name. You can still vote.
registrar-unsubscribe = Unsubscribe
registrar-stop-these-mails = Stop these mails?
registrar-form-too-large = the form is too large, or did not arrive in time
registrar-you-unsubscribed = You are unsubscribed
registrar-get-mail-about = To get mail about votes, <a>enter your address</a> again.
registrar-mail-allowed-again = Mail is allowed again
registrar-invitation-already-been = the invitation has already been used; ask for another one, or log in again
registrar-take-part-log = To take part, log in:
registrar-if-you-invitation = If you have an invitation, open its link. To ask an operator for one, run this on the machine where you want to keep your key:
registrar-registrar-no-login = This registrar has no login. Ask an operator to invite you.
registrar-you-took-part = You took part as { $id } and were removed. Only an operator can invite you again.
registrar-you-invited = You are invited, { $name }.
registrar-you-take-part = You take part already, as { $id }. You can add a key for another device, or to replace a lost one. Revoke a lost key on the page "Your keys".
registrar-join-browser = Join in this browser
registrar-run-within-hour = Or run this within an hour on the machine where you want to keep the key:
registrar-there-no-request = there is no request to join with this key
registrar-other-people-being = other people are being invited to your space; try again in a moment
registrar-mail-not-turned = mail is not turned on for your group
registrar-you-can-enter = { $max ->
    [one] you can enter at most { $max } address a day; try again tomorrow
   *[other] you can enter at most { $max } addresses a day; try again tomorrow
  }
registrar-your-group-sent = your group has sent as many mails as it may today; try again tomorrow
registrar-open-link-browser = open this link in the browser in which you have joined
registrar-request-sent-before = this request was sent before
registrar-you-sent-too = you have sent too many requests; try again in a few minutes
registrar-requests-signature-invalid = the request's signature is invalid
registrar-request-expired-check = the request has expired; check the date and time of your device
registrar-request-another-cluster = the request is for another cluster
registrar-request-signed-but = the request was signed for { $signed }, but this is { $url }
registrar-key-signed-revoked = the key that signed this was revoked
registrar-not-mail-address = this is not a mail address; write it like ann@example.org, in Latin letters without accents

## report

report-report = Report: { $title }
report-report-effect = Report on the effect of
report-expected = This was expected:
report-you-cannot-report = You cannot report on this now. Its author can report once, when the decision is final.
report-carried-out = Was it carried out?
report-you-can-report = You can report once the decision is carried out. If it is not yet, come back later.
report-it-was-carried-out = It was carried out
report-did-intended-effect = Did it have the intended effect?
report-yes = Yes
report-no = No
report-what-happened = What happened?
report-everybody-who-can = Everybody who can see the decision can read this, also beside similar proposals. You cannot change it later.
report-button = Report

## result

result-signed-two-ballots = signed two ballots that differ under the same number
result-completely-sure-but = is completely sure, but gives hardly any reason
result-gives-hardly-any-reason = gives hardly any reason
result-reputation-below-policys-threshold = has a reputation below the policy's threshold
result-analyser-finds-ballot-suspicious = an analyser finds the ballot suspicious
result-there-evidence-against-ballot = there is evidence against the ballot
share-half = half
share-two-thirds = two thirds
share-three-quarters = three quarters
share-four-fifths = four fifths
share-more-than = more than { $share }
language-percent = { $number } %
result-everybody-who-may = everybody who may vote must vote for it
result-approved-approvals-needed = { $approved } approved; approvals needed: { $needed }
result-needed = { $share } are needed
result-present-voted = { $favour } of the { $all } present voted for it; { $needed }
result-votes-needed = { $votes ->
    [one] { $votes } is needed
   *[other] { $votes } are needed
  }
result-approved-by-arbiter = The vote did not decide, and the arbiter approved it.
result-is-needed-share = { $share } is needed
result-nobody-voted-against = nobody voted for or against; { $needed }
result-voted-abstentions-left-out = { $favour } of { $all } voted for it (abstentions left out); { $needed }
result-voted = { $favour } of { $all } voted for it; { $needed }
result-votes-voting-power = the votes for it have { $share } of the voting power (abstentions left out); { $needed }
result-the-votes-for-it-have-of-the = the votes for it have { $share } of the voting power; { $needed }
result-turnout-even-all = at this turnout, even all votes are too few
result-turnout-more-than-needed = at this turnout, more than { $share } is needed
result-turnout-needed = at this turnout, { $share } is needed
result-of-voted-voted-electors = { $voted } of { $electors } voted.
result-voted-proxy = { $voted } of { $electors } voted ({ $proxies } by proxy).
result-voted-through-delegate = { $voted } of { $electors } voted ({ $delegated } through a delegate).
result-quorum-not-reached = The quorum of { $needed } is not reached.
result-quorum-not-reached-because = The quorum of { $needed } is not reached, because abstentions do not count.
result-meeting-had-quorum = The meeting had its quorum.
result-quorum-reached-only = { $abstained ->
    [one] The quorum of { $needed } is reached only with the { $abstained } abstention.
   *[other] The quorum of { $needed } is reached only with the { $abstained } abstentions.
  }
result-quorum-reached = The quorum of { $needed } is reached.
result-removed-suspended-before = { $departed ->
    [one] { $departed } of the { $electors } was removed or suspended before voting, which does not lower the quorum.
   *[other] { $departed } of the { $electors } were removed or suspended before voting, which does not lower the quorum.
  }
result-unable-vote-which = { $departed ->
    [one] { $departed } of the { $electors } was unable to vote, which does not lower the quorum.
   *[other] { $departed } of the { $electors } were unable to vote, which does not lower the quorum.
  }
result-voting-did-not = Voting did not wait for those who were made readers: { $readers }.
result-quorum-stays = its quorum stays at { $needed } of { $electors }
result-all-must-vote = all { $electors } must vote, so it can no longer reach its quorum
result-hidden-until-voting-ended = hidden until voting has ended
result-hidden-good-because = hidden for good, because the vote was cancelled
result-hidden-until-result = hidden until the result is certified and no other round follows
result-round-earlier-ballots = this is round { $round }, so earlier ballots do not count and everybody votes again
result-vote-cancelled-count = The vote was cancelled, so this count decides nothing.
result-too-few-supporters = It has too few supporters: { $supporters } of the { $needed } that it needs.
result-supporters-outnumbered = It fails, because fewer people support it ({ $supporters }) than oppose it ({ $opponents }).
result-supporters-tied = It fails, because as many people oppose it as support it ({ $supporters }).
result-target-overruled = More than half of all voters are for it, so the vote of the member it is about does not count.
result-count-lacks-supporters = Too few support any option, so this count decides nothing.
result-too-few-voted = Too few voted, so this count decides nothing.
result-vote-halted-count = The vote was halted, so this count decides nothing.
result-answers = The answers are { $hidden }.
result-not-decrypted-too = Not decrypted, since too few voted.
result-ballots-key-somebody = Ballots with a key that somebody else added for the voter during the vote: { $ballots }, of which { $replacing } replaced an earlier ballot.
result-abstained = { $members } abstained
result-for = { $members } for
result-against = { $members } against
result-for-members-option = { $members } for { $option }
result-member-members = { $members ->
    [one] of { $members } member
   *[other] of { $members } members
  }
result-answer-hidden = The answer is hidden.
result-propose-run-off = Propose a run-off
result-save-count-spreadsheet = Save the count for a spreadsheet
result-closed = Closed { $at }.
result-why = Why
result-your-vote = Your vote
result-voted-you = { $delegate } voted for you: { $answer }
result-is-final = This result is final.
result-not-final-until = This result is not final until { $until }.
result-not-final-yet = This result is not final yet.
result-print-result = Print this result

## rules

rules-decided-method = It is decided by the method { $method }.
rules-one-person-people-approve = { $needed ->
    [one] One person has to approve.
   *[other] { $needed } people have to approve.
  }
rules-each-voter-can = Each voter can choose at most { $limit }.
rules-if-money-left = If money is left, all shares are raised until nothing more fits into the budget.
rules-least-person-people = { $quorum ->
    [one] At least { $quorum } person must vote.
   *[other] At least { $quorum } people must vote.
  }
rules-most-trusted-members = Most of the trusted members must be for it, too.
rules-if-there-no = { $rounds ->
    [one] If there is no decision, everybody votes again, in up to { $rounds } round.
   *[other] If there is no decision, everybody votes again, in up to { $rounds } rounds.
  }
rules-passes-if-votes-against = It passes if { $share } of the votes for and against are for it.
rules-passes-if-all-votes = It passes if { $share } of all votes, including abstentions, are for it.
rules-passes-if-present = It passes if { $share } of all who are present or represented are for it.
rules-who-is-present = That includes all who were there when voting opened, even if they abstain or do not vote, and all others who vote.
rules-lead-needed = It also needs more votes for than against.
rules-lead-enough = More votes for than against are also enough.
rules-lead-enough-from-round = From round { $round } on, more votes for than against are also enough.
rules-power-by-record = Voters count more if they were right more often.
rules-quorum-without-abstentions = Abstentions do not count for this quorum.
rules-short-unless-settled = Voting is short, so it also needs { $supporters } supporters, unless the missing votes could not change the outcome.
rules-short-unless-everybody = Voting is short, so it also needs { $supporters } supporters, unless everybody votes.
rules-supporters-vote-themselves = Only those who vote themselves count as supporters.
rules-opponents-outnumber = With fewer than { $supporters } supporters, it fails if more people are against it than for it.
rules-supporters-need-lead = With fewer than { $supporters } supporters, it fails unless more people are for it than against it.
rules-delegators-left-out = Some delegations do not count here. If any of those members do not vote themselves, it needs { $supporters } supporters, and more supporters than such members.
rules-target-overruled = If { $supporters } people vote for it themselves, the member it is about cannot stop it.
rules-abstainers-outnumber = Whoever chooses an option is a supporter. With fewer than { $supporters } supporters, no option wins if more people abstain than choose one.
rules-passes-only-if = It passes only if everybody who may vote is for it.
rules-surer-you-more = The surer you are, the more your vote counts.
rules-you-share-your = You share your credits between the options. Four times as many credits count twice as much. The option with the most support wins.
rules-you-spend-credits = You spend credits on a side. Four times as many credits count twice as much.
rules-option-most-votes-wins = The option with the most votes wins.
rules-option-most-voters = The option that the most voters approve of wins.
rules-option-wins-more = An option wins with more than half of the votes. Until one has that, the weakest option is eliminated, and its votes go to the next choice on each ballot.
rules-option-most-voters-prefer = The option that most voters prefer to each of the others wins.
rules-every-voter-equal = Every voter has an equal share of the budget of { $budget }. An option is funded if those who approve of it can pay for it from their shares.
rules-there-one-seat = { $seats ->
    [one] There is one seat. An option is elected when it has enough votes for one. Votes that it does not need, and those of the weakest option, go to the next choice on each ballot.
   *[other] There are { $seats } seats. An option is elected when it has enough votes for one. Votes that it does not need, and those of the weakest option, go to the next choice on each ballot.
  }
rules-options-put-order = The options are put in order by comparing each with each other one. The first { $seats } are elected.
rules-you-share-your-credits = You share your credits between the options. Four times as many credits count twice as much. The { $seats } options with the most support are elected.
rules-options-most-votes-elected = The { $seats } options with the most votes are elected.
share-at-least = at least { $share }
rules-win-option-needs = To win, an option needs more than half of the ballots that do not abstain.
rules-win-option-needs-more = To win, an option needs more than half of all who are present or represented.
rules-if-option-none = If the option for none of them wins, the seat stays empty.

## safe

safe-label-removes-module = removes module
safe-label-does = does
safe-only-nonce = nothing but use its nonce
safe-nonce-replaces = { $nonce }, in place of an earlier request
safe-signed-by-owners = { $owners ->
    [one] { $need } of { $owners } owners, as the requester states
   *[other] { $need } of { $owners } owners, as the requester states
  }
safe-label-nonce = nonce
safe-label-signed-by = signed by
safe-label-removes-owner = removes owner
safe-label-adds-owner = adds owner
safe-label-threshold = threshold
safe-owners-afterwards = { $threshold ->
    [one] { $threshold } owners must sign afterwards
   *[other] { $threshold } owners must sign afterwards
  }
safe-amount = { $amount } ETH (or of the chain's own coin)
safe-label-calls = calls it
safe-label-pays = pays
safe-label-pays-to = to
safe-second-executes = as a second Safe, to execute a transaction
safe-label-second-pays = which pays
safe-label-second-pays-to = and pays to
safe-second-changes = with data that can change the second Safe's owners or modules
safe-label-second-calls = and calls it
safe-label-data = data
safe-lost-at-zero = whatever is sent to the zero address is lost for ever
safe-lost-at-contract = tokens that are sent to their own contract are usually lost for ever
safe-token-sends = as a token, to send { $number } of its smallest units to { $to }
safe-token-sends-unlimited = as a token, to send an unlimited number of its smallest units to { $to }
safe-token-allows = as a token, to let { $to } take { $number } of its smallest units at any time; or as a collection of NFTs, to let it take the NFT with the number { $number }
safe-token-allows-unlimited = as a token, to let { $to } take an unlimited number of its smallest units at any time; or as a collection of NFTs, to let it take the NFT with the number at the end of the data
safe-second-approves = as a second Safe, to approve a transaction that may move all of its money; the request shows only the hash
safe-unknown-data = with data that Aegis cannot explain, and that may move any token of the Safe
safe-on-chain = { $address } on the chain { $chain }

## script

script-browser = Browser
script-device-name = { $browser } on { $system }
script-did-not-work = This did not work: { $reason }.
script-cannot-copy = this browser does not let pages copy; select the text and copy it yourself
script-last-call = { $seconds ->
    [one] Last call: { $seconds } second left.
   *[other] Last call: { $seconds } seconds left.
  }
script-no-key = this browser has no key of yours, or somebody else uses it now
script-about-quote = About “{ $quote }”
script-names-and-list = type names or choose a list, but not both
script-no-names = type a name, or choose a list
script-list-too-large = the list is larger than 20 MB
script-used-code = Recovery code, used in { $name }
script-unnamed-device = Device without a name
script-google-app = the Google app
script-another-app = another app
script-no-registrar = the registrar does not answer; try again in a moment
script-open-until = Voting stays open until { $time }.

## search

search-search-decisions-reasons = Search decisions and reasons
search-search = Search
search-nothing-found-far = Nothing was found so far.
search-nothing-found = Nothing was found.
search-member = Member
search-reason = reason of { $voter }
search-search-older-ones = Search older ones
search-download-spreadsheet-program = Download for a spreadsheet program

## secret

secret-closed-waits-decrypt = closed, waits for { $seats } to decrypt
secret-closed-waits-new = closed, waits for a new key to begin again
secret-cluster-restored-from-backup = the cluster was restored from a backup
secret-appeal-upheld = an appeal was upheld
secret-count-left-out = the count left out ballots, or voting was too short
secret-administrator-restarted-vote = an administrator has restarted the vote, or has replaced the committee
secret-vote-repeated = the vote is repeated
secret-earlier-ballots-do = { $why }, so earlier ballots do not count and everybody votes again
secret-delegation-does-delegations = { $count ->
    [one] { $count } delegation does not count, since the vote is secret
   *[other] { $count } delegations do not count, since the vote is secret
  }

## series

series-vote = vote { $place } of { $times }
series-vote-place = vote { $place }
series-since = since { $first }
series-follows-cancelling-ends-series = { $next } follows; cancelling it ends the series
series-no-other-vote-follows = no other vote follows: { $reason }
series-last-one = it is the last one
series-cancelling-ends-series = cancelling it ends the series
series-no-other-vote-planned = no other vote is planned
series-place-and-next = { $place }; { $next }
series-yearly = yearly
series-every-minute-every-minutes = { $count ->
    [one] every minute
   *[other] every { $count } minutes
  }
series-hourly-every-hours = { $count ->
    [one] hourly
   *[other] every { $count } hours
  }
series-daily-every-days = { $count ->
    [one] daily
   *[other] every { $count } days
  }
series-weekly-every-weeks = { $count ->
    [one] weekly
   *[other] every { $count } weeks
  }
series-monthly-every-months = { $count ->
    [one] monthly
   *[other] every { $count } months
  }
series-time = in { $zone } time
series-until = until { $until }

## setting

setting-against = For or against
setting-choose-one-option = Choose one option
setting-choose-several-options = Choose several options
setting-rank-options = Rank options
setting-share-credits-between-options = Share credits between options
setting-share-budget-between-options = Share a budget between options
setting-usual-rule = The usual rule
setting-simple-majority = A simple majority
setting-least-two-thirds = At least two thirds
setting-everybody-must-agree = Everybody must agree
setting-surer-votes-count-more = Surer votes count more
setting-voters-spend-credits = Voters spend credits
setting-weakest-drops-out-turn = The weakest drops out in turn
setting-winner-beats-each = The winner beats each other one
setting-most-votes-win = The most votes win
setting-most-approvals-win = The most approvals win
setting-each-voter-equal-share = Each voter has an equal share
setting-tie-decides-nothing = A tie decides nothing
setting-one-listed-first-wins = The one listed first wins
setting-ordinary = Ordinary
setting-significant = Significant
setting-critical = Critical
setting-visible-once = Visible at once
setting-hidden-until-voting-ends = Hidden until voting ends
setting-secret = Secret
setting-more-than-half-votes = More than half of the votes
setting-majority-all-who-present = A majority of all who are present
setting-once = At once
setting-time-i-choose = At a time that I choose
setting-when-i-open = When I open it
setting-unit-months = months
setting-unit-weeks = weeks
setting-unit-days = days
setting-unit-hours = hours
setting-unit-minutes = minutes
setting-until-time-i-choose = Until a time that I choose
time-months = { $count ->
    [one] { $count } month
   *[other] { $count } months
  }
time-weeks = { $count ->
    [one] { $count } week
   *[other] { $count } weeks
  }
setting-written-draft = Written in the draft
setting-written = Written by
setting-amount = Amount
setting-who-decides = Who decides
setting-groups-decide = Groups that decide
setting-only-people = Only people
setting-everybody = Everybody
setting-everybody-in-space = Everybody in { $space }
setting-voting-opens = Voting opens
setting-follows-clocks = It follows the clocks in
setting-amendment = It is an amendment of
setting-meeting-chair = In the meeting, by its chair
setting-voting-ends-latest = Voting ends, at the latest
setting-voting-lasts = Voting lasts
setting-voting-ends = Voting ends
setting-repeats-after = It repeats after
setting-votes-all = Votes in all
setting-votes-stop = The votes stop
setting-answers = The answers are
setting-importance = Importance
setting-counting = Counting
setting-threshold = Threshold
setting-side-needs = A side needs
setting-must-vote-least = Must vote, at least
setting-missing-vote-counts-against = A missing vote counts against it as
setting-approved-after-passing = Approved after passing for
setting-rounds-most = Rounds, at most
setting-expected-effect = Expected effect
setting-report-after = Report after
setting-if-options-tied = If options are tied
setting-win-needs = To win, it needs
setting-if-none-these-wins = If “None of these” wins
setting-seat-stays-empty = The seat stays empty
setting-seats = Seats
setting-choices-most = Choices, at most
setting-money-left = Money that is left
setting-spent-raising-shares = Is spent by raising the shares

## share

share-tell-others = Tell the others
share-please-vote = Please vote by { $until }:

## signer

signer-gets-definition = the signer { $signer } gets this definition
signer-ends = the signer { $signer } ends
signer-label-warning = warning
signer-key-lost = its key is lost for ever, and so is any money that only this signer can reach
signer-people-by-approval = { $people ->
    [one] { $need } of { $people } people, by approval
   *[other] { $need } of { $people } people, by approval
  }
signer-people-by-decision = { $people ->
    [one] { $need } of { $people } people, in a { $category } decision
   *[other] { $need } of { $people } people, in a { $category } decision
  }
signer-label-people = people
signer-value-removed = none; was { $was }
signer-label-people-were = people were
signer-value-changed = { $value }; was { $was }
signer-value-added = { $value }; was not set
signer-label-valid-for = valid for
signer-at-most = at most { $period }
signer-label-signs = signs
signer-label-audience = audience
signer-kind-receipts = receipts (JWT)
signer-label-forwarding = forwarding
signer-forwarding-ports = of ports, if a request asks for it
signer-kind-ssh = SSH certificates
signer-label-logins = logins
signer-kind-files = files
signer-label-namespace = namespace
signer-kind-ballots = its people's decisions, as ballots in a parent body
signer-label-parent = parent cluster
signer-label-relay = relay
signer-label-votes = votes
signer-votes-secret = secret
signer-votes-open = open
signer-no-safe-yet = none yet
signer-kind-safe = transactions of a Safe
signer-label-needs = needs
signer-label-requests = requests
signer-requests-signed = must be signed by their requester
signer-label-group = group
signer-later-members = { $group }; its later members count only after these people have approved them
signer-after-final = { $period } after the decision is final
signer-signs-receipt = the signer { $signer } signs a receipt (JWT) for this action
signer-label-action = action
signer-signs-ssh = the signer { $signer } signs an SSH certificate
signer-label-logs-in-as = logs in as
signer-label-on-servers = on
signer-every-server = every server that trusts this signer
signer-label-with-key = with the key
signer-label-permits = permits
signer-permits-forwarding = any command, a terminal, and port forwarding to every host that the server reaches
signer-permits-no-forwarding = any command and a terminal, but no forwarding
signer-signs-file = the signer { $signer } signs the file with this digest
signer-label-file-name = name (unsigned)
signer-signs-transaction = the signer { $signer } signs a transaction of its Safe
signer-signs-registration = the signer { $signer } signs its registration in the parent body
signer-label-as-agent = as the agent
signer-label-type = type
signer-label-weight = weight
signer-label-compared-with = compared with
signer-present-definition = the present definition, as the node reports it

## signing

signing-not-accepted = This was not accepted.
signing-this-was-not-accepted-refusal = This was not accepted: { $refusal }.
signing-browser-no-key-yours = This browser has no key of yours.
signing-browser-could-not = This browser could not sign. Load the page again, or use another browser.
signing-sending = Sending …
signing-has-changed = This has changed while the page was open. <a>Check it again.</a>
signing-page-does-not = This page does not show what you would sign, so nothing was signed. Load the page again. If this message returns, tell whoever runs { $cluster }.
signing-browser-no-key = This browser has no key of yours, or somebody else uses it now. Nothing was signed. Check <a>Your keys</a>.
signing-keep-page-open = Keep this page open: it is sent as soon as a node answers.
signing-you-sign = You sign as <b>{ $person }</b>.
signing-not-you = Not you?
signing-sign-browser-turn = To sign in a browser, turn on JavaScript: your key never leaves the browser. Or use { $command }, which works without.
signing-your-last-answer = Your last answer was not sent: the page was loaded again before it arrived. Please answer again.
signing-your-last-change = Your last change
signing-keep-page-open-sent = Keep this page open: it is sent as soon as a server answers.
signing-this-was-not-accepted = This was not accepted:
signing-close = Close

## standing

standing-approved-soon-been = It is approved as soon as it has been passing for { $hold } without a break.
standing-voting-ends-earlier = Voting ends earlier if the proposal keeps passing for { $hold }.
standing-everybody-who-does = everybody who does not vote counts as a vote against
standing-everybody-who-does-not = everybody who does not vote counts as half a vote against
standing-everybody-who-does-not-vote = everybody who does not vote counts as { $share } of a vote against
standing-approved-once-been-passing = It is approved once it has been passing for { $hold }.
standing-absent-rounded = Their sum is rounded up to nine decimals.
standing-approved-if-passing = It is approved if it is passing when voting ends.
standing-approved-moment-unless = It is approved in a moment unless it stops passing.
standing-approved-unless-stops-passing = It is approved { $when } unless it stops passing.

## step

step-open-voting = Open voting: { $title }
step-cancel = Cancel: { $title }
step-open-voting-now = Open voting now?
step-cancel-proposal = Cancel this proposal?
step-you-cannot-do = You cannot do this now. Only the author and the group's managers can, and only with a draft.
step-you-cannot-do-now = You cannot do this now. Only the author and the group's managers can, and only before voting has ended.
step-those-who-members = Those who are members now can vote. People who join later cannot.
step-you-cannot-undo = You cannot undo this. Everybody can still read the proposal.
step-one-vote-votes = { $voters ->
    [one] One vote was cast. Votes do not count for a copy.
   *[other] { $voters } votes were cast. Votes do not count for a copy.
  }
step-vote-repeats-next = This vote repeats, and the next one stays planned. Cancel that one too, to end the series.
step-also-ends-series = This also ends the series: the vote no longer repeats.
step-cancel-the-proposal = Cancel the proposal
step-cancel-propose-copy = Cancel and propose a copy

## tiers

tiers-request-no-amount = the request has no amount
tiers-amount-over = the amount is over { $limit }
tiers-amount-over-together = the amount is over { $limit } together with the author's earlier { $earlier }
tiers-proposal = this proposal is { $category }
tiers-proposal-needs-votes-everybody = this proposal is { $category }: it needs the votes of everybody
tiers-proposal-needs = this proposal is { $category }: it needs { $share }
tiers-must-approve = { $need } must approve
tiers-and = { $first }, and { $next }
tiers-all-members-decide = { $reason }, so all members decide by the usual rule
tiers-reason-and-needs = { $reason }, so { $needs }

## time

time-over = over
time-in-s = in { $seconds } s
time-min = in { $minutes } min
time-hour-hours = { $hours ->
    [one] in { $hours } hour
   *[other] in { $hours } hours
  }
time-day-days = { $days ->
    [one] in { $days } day
   *[other] in { $days } days
  }
time-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
  }
time-hours = { $count ->
    [one] { $count } hour
   *[other] { $count } hours
  }
time-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
  }
time-seconds = { $count ->
    [one] { $count } second
   *[other] { $count } seconds
  }
# The month and the day have two digits.
time-numeric-day = { $year }-{ $month }-{ $day }
time-numeric = { $day }, { $clock }
time-voting-ends-after = Voting ends after a last call.
time-last-call-voting = Last call: voting ends at { $time } UTC.
time-left = { $larger } and { $smaller } are left.
time-time-over = The time is over.
time-less-than-minute-left = Less than a minute is left.
time-minute-minutes-left = { $minutes ->
    [one] { $minutes } minute is left.
   *[other] { $minutes } minutes are left.
  }
time-hour-hours-left = { $hours ->
    [one] { $hours } hour is left.
   *[other] { $hours } hours are left.
  }
time-day-days-left = { $days ->
    [one] { $days } day is left.
   *[other] { $days } days are left.
  }

## turnout

turnout-enough-voted = Enough have voted.
turnout-quorum-but-supporters = The quorum is reached. Voting is short, so it can still fail with fewer supporters than { $needed }.
turnout-too-few-voted = Too few have voted.
turnout-one-more-more = { $missing ->
    [one] One more is needed for a valid result.
   *[other] { $missing } more are needed for a valid result.
  }
turnout-voting-ended = Voting has ended.
turnout-voting-stays-open = Voting stays open until its deadline, because those whose delegates have voted may still vote themselves.
turnout-voting-stays-open-until = Voting stays open until its deadline, because those whose delegates have voted may still vote themselves: { $awaited }.
turnout-nobody-sees-count = Nobody sees the count until voting has ended.
turnout-count-far = The count so far
turnout-passing = Passing since { $since }.
turnout-not-passing = Not passing.

## voters

voters-body-reports = A body that reports { $votes }.
voters-you-also-vote = You also vote for members who have delegated to you, unless they vote themselves.
voters-you-also-vote-unless = <b>You also vote for { $names }</b>, unless they vote themselves.
voters-you-also-vote-maybe = <b>You also vote for { $names }, and maybe others</b>, unless they vote themselves.
voters-weight = weight { $weight }
voters-sure = { $percent } sure
voters-back-vote = Back to the vote
voters-answers-vote-not-shown = The answers in this vote are not shown.
voters-there-nobody-show-page = There is nobody to show on this page.
voters-show-next-page = Show the next page
voters-ballots-deleted = The ballots were deleted
voters-your-group-does = Your group does not keep ballots here for ever. These were deleted { $at }. An owner has them in the export with this digest: { $export }
voters-who-voted-how = Who voted how
voters-reason-erased = The reason was erased.
voters-see-all-votes-reasons = See all votes and reasons
voters-voted-through-delegate = Voted through a delegate
voters-through = through { $delegate }
voters-not-voted-yet = Not voted yet
voters-did-not-vote = Did not vote
voters-see-who-not-voted = See who has not voted

## warning

warning-precedent-failed = A similar decision has failed.
warning-precedent-rolled-back = A similar decision was undone.
warning-precedent-rejected = A similar proposal was rejected in the last 30 days.
warning-large-number = A number in it is much larger than any that was approved so far.
warning-first-request = These approvers have approved none of the earlier requests.
warning-new-program = No approved request has run this program or tool.
warning-new-machine = No approved request of this requester came from this machine.
warning-new-recipient = Nothing that was approved so far had this recipient.
warning-new-requester = No approved request came from this requester.
warning-fewer-approvals = This request needs fewer approvals than an earlier one.
warning-irreversible = The author says that it cannot be undone.
warning-chosen-electors = The author chose who votes.
warning-chosen-method = The author chose another way of counting than the usual one.
warning-short-period = There is less time to answer than usual.
warning-weaker-policy = It lowers what later proposals need.

## way

way-certified = Certified
way-not-certified-yet = Not certified yet
way-no-certificate = No certificate
way-certified-by = Certified by { $signed } of the { $seats } servers that check each count.
way-awaited = This result is stored, but not certified yet. It can still change.
way-stored-only = This result is stored. No committee counts it again.
way-before-committee = This result is older than the committee, so it gets no certificate.
way-stored = Stored as entry { $entry } of the log, at least by { $nodes }.
way-recounted = Counted again from the signed ballots.
way-not-recounted = Not yet counted again by enough seats.
way-signed = Signed by { $seats }, in epoch { $epoch } of the committee.
way-not-signed = Not signed yet.
way-silent-seats = Silent seats: { $seats }.
way-checked = Checked in this browser.
way-not-checked = Not checked in this browser.
way-checked-on-computer = Checked and counted again on this computer.

## words

# The categories are inserted as $category.
category-standard = standard
category-significant = significant
category-critical = critical
category-emergency = emergency
secret-warning = This vote is secret: ballots are encrypted; the proofs are not yet reviewed by anybody outside of the project.
status-draft = draft
status-review = review
status-voting = voting
status-halted = halted
status-escalated = escalated
status-approved = approved
status-rejected = rejected
status-no-quorum = no quorum
status-no-consensus = no consensus
status-expired = expired
status-cancelled = cancelled
status-appealed = appealed
status-implementation = implementation
status-executed = executed
status-monitoring = monitoring
status-closed = closed
