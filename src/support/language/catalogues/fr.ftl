### Translated by a language model. No speaker has reviewed it.

## language

language-name = Français
language-direction = ltr
language-decimal-separator = ,
language-thousands-separator = { "\u202F" }
language-full-stop = .
language-comma = ,{ " " }
language-list = { $others } et { $last }
language-quoted = « { $name } »

## action

action-action = Action
action-what-approved = Objet de l’approbation
action-people = Personnes
action-show-files-environment = Afficher les fichiers et l’environnement

## advice

advice-action-same-last = L’action est la même que dans { $since }, la dernière exécution de ce programme approuvée par { $by }.
advice-action-same-last-request = L’action est la même que dans { $since }, la dernière demande approuvée par { $by } selon cette règle.
advice-action-same-last-request-kind = L’action est la même que dans { $since }, la dernière demande de ce type approuvée par { $by }.
advice-last-run-program-approved = Depuis { $since }, la dernière exécution de ce programme approuvée par { $by } :
advice-last-request-under = Depuis { $since }, la dernière demande approuvée par { $by } selon cette règle :
advice-last-request-kind-approved = Depuis { $since }, la dernière demande de ce type approuvée par { $by } :
advice-further-changes-not-listed = Autres modifications, non affichées : { $omitted }.
advice-variable = La variable { $name }
advice-file = Le fichier { $name }
advice-program = Le programme
advice-machine = La machine
advice-user = L’utilisateur
advice-folder = Le dossier
advice-field = Le champ { $name }
advice-argument-new = L’argument { $after } est nouveau.
advice-argument-gone = L’argument { $before } a disparu.
advice-arguments-another-order = Les arguments sont dans un autre ordre.
advice-new = { $field } n’y figurait pas auparavant.
advice-no-longer-listed = { $field } ne figure plus dans la liste.
advice-now = { $field } valait { $before } et vaut maintenant { $after }.
advice-new-value = { $field } fait son apparition, avec la valeur { $after }.
advice-gone = { $field } a disparu. Sa valeur était { $before }.
advice-new-item = { $field } contient le nouvel élément { $after }.
advice-no-longer-item = { $field } ne contient plus l’élément { $before }.
advice-items-another-order = { $field } a ses éléments dans un autre ordre.
advice-changed = { $field } a changé.
advice-approved = approuvée
advice-not-decided-yet = pas encore de décision
advice-refused = refusée
advice-withdrawn = retirée
advice-void = non valable
advice-upheld-after-appeal = maintenue après un recours
advice-voted-again-after-appeal = remise aux voix après un recours
advice-appealed = visée par un recours
advice-rolled-back = révoquée par { $by }
advice-expected = effet attendu : { $text }
advice-had-intended-effect = a eu l’effet voulu
advice-ran = exécutée
advice-failed = a échoué
advice-report = a fait l’objet d’un rapport
language-labelled = { $label } : { $value }
advice-carried-out-no-report = mise en œuvre, sans rapport
advice-more = { $more ->
    [one] { $more } autre
   *[other] { $more } autres
  }
advice-usually-votes-not = { $names } vote d’habitude, mais n’a pas encore voté.
advice-who-usually-votes = { $count ->
    [one] { $count } personne qui vote d’habitude n’a pas encore voté : { $names }.
   *[other] { $count } personnes qui votent d’habitude n’ont pas encore voté : { $names }.
  }
advice-expect-turnout-about = Nombre de votants attendu : environ { $low }.
advice-expect-turnout = Nombre de votants attendu : entre { $low } et { $high }.
advice-will-probably-reach = Le quorum sera probablement atteint. Votes récents qui l’auraient atteint à partir de ce stade : { $reaching } sur { $all }.
advice-will-probably-miss = Le quorum ne sera probablement pas atteint. Votes récents qui l’auraient atteint à partir de ce stade : { $reaching } sur { $all }.
advice-may-miss-quorum = Le quorum risque de ne pas être atteint. Votes récents qui l’auraient atteint à partir de ce stade : { $reaching } sur { $all }.
advice-approval-likely = L’approbation est probable.
advice-outcome-open = Le résultat est incertain.
advice-approval-unlikely = L’approbation est peu probable.
advice-forecast-outcome-shown = Une prévision du résultat s’affiche une fois que vous avez voté.
advice-not-shown-could = { $kind } ne sont pas affichées : le nombre de prévisions évaluées est de { $forecasts }, et il en faut { $needed }.
advice-not-shown-them = { $kind } ne sont pas affichées : sur { $forecasts } d’entre elles, le score de Brier est de { $brier }, contre { $baseline } pour la référence. Plus il est bas, mieux c’est.
advice-shown-them-brier = { $kind } sont affichées : sur { $forecasts } d’entre elles, le score de Brier est de { $brier }, contre { $baseline } pour la référence. Plus il est bas, mieux c’est.
advice-forecasts-quorum = Les prévisions du quorum
advice-forecasts-outcome = Les prévisions du résultat
advice-comparison-earlier-decisions = La comparaison avec les décisions précédentes n’a pas pu être chargée. Rechargez la page pour la voir.
advice-good-know = Bon à savoir
advice-open = Ouvrir { $since }
advice-warnings = Avertissements
advice-open-id = Ouvrir { $id }
advice-similar-proposals = Propositions semblables

## answer

answer-abstained = Abstention
answer-you-voted = Vous avez voté pour.
answer-you-voted-against = Vous avez voté contre.
answer-you-abstained = Vous avez choisi l’abstention.
answer-your-answer-encrypted = Votre réponse est chiffrée. Votre bulletin porte le code { $code }.
answer-your-answer-is-encrypted = Votre réponse est chiffrée.
answer-your-answer-hidden = Votre réponse est masquée jusqu’à la fin du vote.

## appeal

appeal-administrator = Un administrateur du site
appeal-decide-appeal = Trancher le recours
appeal-read-whole-appeal = Lire tout le recours
appeal-reviewers-decide-until = Les examinateurs ont jusqu’au { $until } pour trancher. La décision est suspendue en attendant, et maintenue s’ils ne tranchent pas.
appeal-reviewed-appeal-members = { $reviewer } a examiné le recours : <b>les membres votent une seconde fois, et ce résultat sera définitif</b>.
appeal-reviewed-appeal-decision-stands = { $reviewer } a examiné le recours : <b>la décision est maintenue</b>.
appeal-reviewers-or-members = Les examinateurs ont jusqu’au { $until } pour trancher. Sinon, la décision est maintenue, sauf si { $needed } membres ont fait un recours. Dans ce cas, tout le monde revote.
appeal-appellants-outnumber = Personne n’a tranché le recours à temps, et assez de membres ont fait un recours : <b>les membres votent une seconde fois, et ce résultat sera définitif</b>.
appeal-nobody-decided-appeal = Personne n’a tranché le recours à temps : <b>la décision est donc maintenue</b>.
appeal-result-of-second-vote = Le résultat ci-dessus est celui du second vote. Le premier avait adopté la proposition.
appeal-title = Recours : { $title }
appeal-heading = Le recours contre
appeal-heading-new = Faire un recours contre
appeal-you-cannot-appeal = Vous ne pouvez pas faire de recours ici. Les personnes qui pouvaient voter ont un court délai pour le faire après l’approbation d’une proposition.
appeal-appeals-reviewed = Les recours sont examinés par { $reviewers }.
appeal-owners-group-review = Les responsables de ce groupe examinent les recours. Quiconque a fait le recours ne participe pas à son examen.
appeal-no-member-reviews = Ici, aucun membre n’examine les recours. Seul un administrateur du site { $cluster } peut trancher : prévenez-le.
appeal-grounds = Les motifs
appeal-dismissed-earlier = Un recours antérieur
appeal-what-reviewers-found = Les conclusions des examinateurs
appeal-hearing = L’audition
appeal-your-decision = Votre décision
appeal-decision-stands = La décision est maintenue
appeal-members-vote-again = Les membres votent de nouveau
appeal-everybody-who-can = Toute personne qui voit la décision peut lire ce texte. Vous ne pourrez plus modifier votre décision.
appeal-decide = Trancher
appeal-join-appeal = Se joindre au recours
appeal-your-appeal = Votre recours
appeal-you-can-appeal = Vous pouvez faire un recours jusqu’au { $until }. La décision est alors suspendue jusqu’à ce qu’un examinateur la confirme ou fasse revoter les membres.
appeal-your-grounds = Vos motifs
appeal-everybody-who-can-see = Toute personne qui voit la décision peut les lire, avec votre nom. Vous ne pouvez pas retirer un recours.
appeal-button = Faire un recours
appeal-label = Recours
appeal-what-you-wrote = Ce que vous avez écrit
appeal-one-other-member = { $others ->
    [0] { $first } a fait un recours
    [one] { $first } et un autre membre ont fait un recours
   *[other] { $first } et { $others } autres membres ont fait un recours
  }
appeal-appeals-you-decide = Recours que vous devez trancher
appeal-until = Jusqu’au { $until }

## approval

approval-succeeded = Réussite
approval-failed = Échec
approval-approvals-far = Approbations reçues : { $approved } sur { $need }.
approval-waits-answers = En attente de réponses
approval-approved-being-checked = Approuvée, en cours de vérification
approval-approved-not-used-yet = Approuvée, pas encore utilisée
approval-approved-used = Approuvée et utilisée
approval-refused = Refusée
approval-cannot-approved-any-more = Elle ne peut plus être approuvée.
approval-not-approved = Non approuvée
approval-too-few-answered-time = Trop peu de personnes ont répondu à temps.
approval-withdrawn = Retirée
approval-not-used = Elle n’a pas été utilisée.
approval-not-valid = Non valable
approval-enough-had-approved = Il y avait assez d’approbations, mais la demande a été retirée, une personne qui l’avait approuvée est partie, ou le décompte a omis une réponse.
approval-approved-needed = Approbations : { $approved }. Il en faut { $need }.
approval-you-refused = Vous avez refusé
approval-final = C’est définitif.
approval-until-enough-others = Tant qu’il n’y a pas assez d’autres approbations, vous pouvez encore refuser.
approval-you-approved = Vous avez approuvé
approval-you-asked = Vous avez fait cette demande
approval-others-decide = D’autres décident.
approval-not-answered = n’a pas encore répondu
approval-did-not-answer = n’a pas répondu
approval-approved = a approuvé
approval-has-refused = a refusé
approval-which-does-not-count = { $answer }, ce qui ne compte pas : { $reason }
approval-member-removed = ce membre a été retiré du groupe
approval-member-suspended = ce membre est suspendu
approval-member-only-reader-now = ce membre n’est plus que lecteur
approval-member-left-groups-rule = ce membre a quitté les groupes visés par la règle
approval-key-signed-ended = la clé qui a signé n’est plus valable
approval-reason-newer-version = cette version d’Aegis n’en connaît pas la raison
approval-asks-do-once = { $requester } demande à faire ceci, une seule fois
approval-node-says-signed-request = Selon le nœud, { $requester } a signé cette demande.
approval-requester-removed = Le compte de { $requester } a été retiré depuis cette demande.
approval-node-no-signature = Le nœud n’a aucune signature de { $requester } pour cette demande. Quiconque peut obtenir un jeton d’API à son nom a pu la faire.
approval-answer-until = Vous pouvez répondre jusqu’au { $until }.
approval-approval-can-used-until = L’approbation peut être utilisée jusqu’au { $until }.
approval-used = Elle a été utilisée le { $at }.
approval-nobody-reported-yet = Personne n’a encore indiqué comment la commande s’est terminée.
approval-reports = { $reporter } rapporte : { $report }
approval-what-says = Ce que dit { $requester }
approval-approve = Approuver
approval-refuse = Refuser
approval-see-proof = Voir la preuve
approval-refusal-final-you = Un refus est définitif. Vous ne pourrez plus approuver cette demande, et votre refus peut y mettre fin.
approval-yes-refuse = Oui, refuser
approval-whoever-runs-server = La personne qui gère le serveur de cette page peut modifier ce que vous signez. En production, utilisez { $command } ou { $other_command }.
approval-show-word-word = Afficher mot pour mot ce que vous signez
approval-how-answer = Comment répondre
approval-open-page-browser = Ouvrez cette page dans le navigateur utilisé pour votre inscription, ou exécutez :
approval-request-follows-rule-version = La demande { $id } suit la règle « { $name } », version { $version }.
approval-these-people-signer = Ce sont les personnes rattachées au signataire « { $signer } ».
approval-chose-them-request = { $requester } a choisi ces personnes pour la demande { $id }.

## ballot

ballot-place = Le rang de { $name }
side-for = Pour
side-against = Contre
side-abstain = Abstention
ballot-you-chosen-most = Vous en avez choisi { $chosen } sur { $limit } au maximum.
ballot-together-they-cost = Leur coût total est de { $cost }{ $currency }.
ballot-budget-you-may = Le budget est de { $budget }{ $currency }. Vos choix peuvent dépasser cette somme.
ballot-you-credit-credits = { $credits ->
    [one] Vous avez { $credits } crédit.
   *[other] Vous avez { $credits } crédits.
  }
ballot-credits-left = Crédits restants : { $credits-left }.
ballot-your-ranking = Votre classement
ballot-not-ranked = Hors classement
ballot-good-one-above = à égalité avec l’option du dessus
ballot-move-up = Monter { $name }
ballot-move-down = Descendre { $name }
ballot-remove-from-your-ranking = Retirer { $name } de votre classement
ballot-how-sure-you = Quel est votre degré de certitude ?
ballot-why = Pourquoi ?
ballot-write-least-20 = Écrivez au moins 20 caractères. Avec une justification plus courte, votre vote peut faire baisser votre réputation.
ballot-give-reason = Donner une justification
ballot-your-reason = Votre justification
ballot-your-answer = Votre réponse : <b>{ $answer }</b>
ballot-code-your-encrypted-ballot = Code de votre bulletin chiffré : { $code }
ballot-your-answer-could = Votre réponse n’a pas encore pu être chiffrée et n’a donc pas de code. Un nouvel essai aura lieu quand vous voterez.
ballot-check-device = Vérifier cet appareil
ballot-ballot-code-discarded = Le bulletin portant le code { $code } est écarté.
ballot-run-another-device = Exécutez ceci sur un autre appareil. Vous devez y voir votre réponse et le code affiché avant la vérification. Sinon, ne votez pas avec cet appareil-ci. Si une personne de confiance vous a remis le fichier { $file }, ajoutez { $code }.
ballot-command-reveals-answer = La commande révèle la réponse du bulletin écarté. Vous n’avez pas voté avec lui : un nouveau bulletin est prêt, avec un nouveau code.
ballot-you-can-choose = Vous pouvez en choisir { $limit } au maximum. Retirez-en.
ballot-you-only-credit = { $credits ->
    [one] Vous n’avez que { $credits } crédit. Retirez-en.
   *[other] Vous n’avez que { $credits } crédits. Retirez-en.
  }
ballot-not-sent-yet = Pas encore envoyé.
ballot-choose-again = Choisir de nouveau
ballot-first-may-have-arrived = Votre première réponse est peut-être arrivée. Dans ce cas, elle compte jusqu’à ce que vous en envoyiez une autre, ou pour de bon si les votes sont définitifs.
ballot-press-vote-abstain = Appuyez sur « Voter » pour vous abstenir.
ballot-vote-button = Voter
ballot-you = Êtes-vous pour ?
ballot-choose-against-abstain = Choisissez pour, contre ou abstention.
ballot-choose-one = Faites un seul choix
ballot-choose-option = Choisissez une option.
ballot-choose-all-you-approve = Choisissez tout ce que vous approuvez
ballot-choose-least-one-option = Choisissez au moins une option.
ballot-what-should-funded = Que faut-il financer ?
ballot-choose-everything-you = Choisissez tout ce que vous financeriez.
ballot-rank-options = Classez les options
ballot-begin-one-you = Commencez par celle que vous préférez. Classez-en autant que vous voulez.
ballot-rank-least-one-option = Classez au moins une option.
ballot-share-your-credits = Répartissez vos crédits
ballot-four-times-many = Quatre fois plus de crédits comptent deux fois plus.
ballot-give-least-one-credit = Attribuez au moins un crédit.
ballot-choose-up = Choisissez-en { $limit } au maximum.
ballot-choose-up-to-limit = Faites { $limit } choix au maximum
ballot-elected = { $seats ->
    [one] { $seats } siège est à pourvoir.
   *[other] { $seats } sièges sont à pourvoir.
  }
ballot-others-can-see = Les autres voient votre nom et savent que vous avez voté. Votre réponse est chiffrée sur cette machine, et seul le total des réponses est déchiffré.
ballot-others-can-see-your = Les autres voient votre nom et savent que vous avez voté. Votre navigateur chiffre votre réponse, et seul le total des réponses est déchiffré. Mais la personne qui gère le nœud de cette page pourrait modifier la page et lire votre réponse. Si vous ne lui faites pas confiance, votez avec le programme Aegis sur votre propre ordinateur.
ballot-nobody-sees-your = Personne ne voit votre réponse avant la fin du vote. Ensuite, les autres voient votre nom, votre réponse et votre justification.
ballot-others-can-see-your-name = Les autres voient votre nom, votre réponse et votre justification.
ballot-rank = { $place }.
ballot-none-of-these = (aucune de ces options)
ballot-none-label = Aucune de ces options
ballot-add = Ajouter

## check

check-schedule-voting = Programmer le vote
check-publish-without-opening = Publier sans ouvrir le vote
check-check-your-proposal = Vérifiez votre proposition
check-check-your-proposal-once = Vérifiez votre proposition. Une fois que vous l’aurez signée, personne ne pourra la modifier, pas même vous.
check-why = Pourquoi
check-costs = coûte
check-budget = Budget
check-change = Modifier
check-draft-has-changed = Le brouillon a changé. Vérifiez-le de nouveau.
check-what-you-sign = Ce que vous signez
check-show-word-word = Afficher mot pour mot
check-never-opens = L’assemblée ne peut pas voter sur ce point : il n’est pas dans la convocation, son vote doit donc durer { $duration }, et l’assemblée se termine avant.

## cluster

cluster-voting-nodes-answer = { $answering ->
    [one] { $answering } nœud votant sur { $voters } répond.
   *[other] { $answering } nœuds votants sur { $voters } répondent.
  }
cluster-can-read = la lecture y reste possible avec { $option }
cluster-can-be-read = la lecture y reste possible
cluster-nothing-can-decided-now = Rien ne peut être décidé pour le moment.
cluster-too-few-voting = Trop peu de nœuds votants répondent. Sans réponse : { $names }. Rien n’est perdu. Les nœuds qui répondent n’acceptent aucune écriture, mais { $reading }. Si les autres sont seulement isolés, ils continuent peut-être à décider.
cluster-nothing-lost-election = Rien n’est perdu. L’élection a besoin d’un nœud qui n’a pas le droit d’être meneur.
cluster-cluster-choosing-leader = Le cluster choisit un meneur.
cluster-nothing-lost-usually = Rien n’est perdu. Cela prend en général quelques secondes.
cluster-too-few-voting-nodes = Trop peu de nœuds votants peuvent traiter les requêtes.
cluster-not-ready = Pas prêts : { $unready }.
cluster-voting-nodes-answer-accept = { $answering } nœuds votants sur { $voters } répondent et acceptent les lectures et les écritures. Sans réponse : { $names }. Un nœud seulement isolé n’accepte aucune écriture, mais { $reading }.
cluster-cluster-accepts-votes = Le cluster accepte les votes, mais ne certifie aucune décision, car trop de sièges ne répondent pas.
cluster-only-one-voting-node = n’a qu’un seul nœud votant
cluster-stops-if-another = s’arrête si un autre nœud votant tombe en panne
cluster-stops-certifying-decisions = cesse de certifier les décisions si un autre nœud doté d’un siège tombe en panne
cluster-survives-loss-one-node = résiste à la perte d’un nœud
cluster-survives-loss-one = { $nodes ->
    [one] résiste à la perte de { $nodes } nœud
   *[other] résiste à la perte de { $nodes } nœuds
  }
cluster-cluster-healthy = Le cluster est en bon état et { $survives }.
cluster-cluster-works = Le cluster fonctionne et { $survives }.
cluster-cluster-works-but = { $problems ->
    [one] Le cluster fonctionne, mais { $problems } point est à surveiller ; il { $survives }.
   *[other] Le cluster fonctionne, mais { $problems } points sont à surveiller ; il { $survives }.
  }
cluster-cluster = Cluster
cluster-leading = Meneur
cluster-following = Suiveur
cluster-silent = Sans réponse
cluster-unknown = Inconnu
cluster-witness = Témoin
cluster-standby = En réserve
cluster-role-voter = Votant
cluster-learner = Apprenant
cluster-node-sees = Vu du nœud { $node }, le { $now }.
cluster-one-thing-needs = { $count ->
    [one] { $count } point à surveiller
   *[other] { $count } points à surveiller
  }
cluster-since = Depuis le { $since }.
cluster-node = Nœud
cluster-role = Rôle
cluster-state = État
cluster-address = Adresse
cluster-decision-decisions-certified = { $count ->
    [one] { $count } décision est certifiée.
   *[other] { $count } décisions sont certifiées.
  }
cluster-cluster-no-committee = Ce cluster n’a pas de comité de certification : ses décisions n’ont donc pas de certificat.
cluster-rules-level-apply = Les règles du niveau { $level } s’appliquent.
cluster-level-wait = { $reason } : le niveau { $level } doit donc attendre.

## command

command-program = programme
command-arguments = arguments
command-folder = dossier
command-machine = machine
command-user = utilisateur
command-private-copy = copie privée
command-standard-input = lit
command-not-fixed = peut changer
command-files = ne doit pas changer
command-found-at = emplacement
command-secret-environment = secrets
command-environment = environnement

## count

count-most-votes = { $who } a le plus de voix : { $total }.
count-more-than-half = { $who } a plus de la moitié des voix encore en jeu : { $part } sur { $whole }.
count-preferred-each-others = { $who } l’emporte face à chacune des autres options.
count-wins-along-strongest = { $who } l’emporte par les chemins les plus forts (Schulze) ; aucune option n’est préférée à chacune des autres.
count-order-ties = l’ordre prévu en cas d’égalité
count-order-ids = l’ordre des identifiants
count-option = option { $place }
count-nobody = Personne
count-nobody-named-ballot = Les bulletins ne désignent personne.
count-tied-comes-first = { $who } est à égalité avec { $others } et vient en tête dans { $order }.
count-exhausted-ballots = (bulletins épuisés)
count-then = { $first }, puis { $next }
count-heading-option = Option
count-votes = Voix
count-round = Tour { $number }
count-round-round = le tour { $round }
count-after-round-tied = Après le tour { $round }, { $tied } étaient à égalité avec le moins de voix. Le départage selon { $rule } élimine { $leaver }.
count-full-order = Le classement complet est : { $order }.
count-over = Face au nº { $number }
count-preferred = Option préférée
count-budget-left = Il reste { $amount } sur le budget.
count-larger-shares-would = Des parts plus grandes ne financeraient rien de plus dans la limite du budget.
count-spend-more-shares = Pour en dépenser davantage, les parts ont été augmentées de { $added } par bulletin, comme si le budget était de { $budget }.
count-not-funded = Sans financement : { $names }.
count-equal-scores-decided = { $tied } ont le même score : le départage suit donc { $order }.
count-option-costs-supporters = L’option qui coûte le moins à ses soutiens est financée d’abord (à égalité, la première par identifiant), tant que ses soutiens peuvent la payer avec leurs parts.
count-option-highest-score = L’option au score le plus élevé est financée d’abord. Si une option dépasse le budget, on passe à la suivante.
count-option-highest-score-funded = L’option au score le plus élevé est financée d’abord, et ainsi de suite jusqu’à ce qu’une option dépasse le budget.
count-option-needs-score = Une option doit atteindre un score de { $least }.
count-paid = Payé
count-supporters = Soutiens
count-score = Score
count-funded = Financée
count-won = { $option } l’a emporté
count-comes-next = { $option } vient ensuite
count-no-other-option = aucune autre option n’a plus de la moitié des { $valid } voix valables
count-no-option-more = aucune option n’a plus de la moitié des { $valid } voix valables
count-count-shows-one = Ce décompte montre une façon de départager les options. Une autre façon donne un autre résultat.
count-nobody-elected = Personne n’est élu, car { $cause }.
count-nobody-is-elected = Personne n’est élu.
count-hold-run-off-between = Organisez un second tour entre { $run_off }.
count-elected = Élu(e)
count-tied-elected = À égalité, élu(e)
count-tied = À égalité
count-result = Résultat
count-first-choices-counted = { $quota ->
    [one] Les premiers choix sont comptés. Le quotient pour un siège est de { $quota } voix.
   *[other] Les premiers choix sont comptés. Le quotient pour un siège est de { $quota } voix.
  }
count-stage = Étape { $number }
count-lost-rounding = (perte due aux arrondis)
count-same-surplus-decides = { $tied } ont le même excédent ; le premier à transférer est choisi selon { $rule }.
count-tied-fewest-votes = { $tied } sont à égalité avec le moins de voix ; le départage se fait selon { $rule }.
count-vote-votes-more = { $votes ->
    [one] { $name } a { $votes } voix de plus que le quotient : chacun de ces bulletins transfère donc une part de sa valeur.
   *[other] { $name } a { $votes } voix de plus que le quotient : chacun de ces bulletins transfère donc une part de sa valeur.
  }
count-fewest-votes-eliminated = { $name } a le moins de voix ({ $votes }), ce qui l’élimine.
count-gets-from-ballot-ballots = { $ballots ->
    [one] { $name } reçoit { $gain } grâce à { $ballots } bulletin
   *[other] { $name } reçoit { $gain } grâce à { $ballots } bulletins
  }
language-sentence = { $words }.
count-vote-votes = { $votes ->
    [one] { $votes } voix
   *[other] { $votes } voix
  }
count-no-further-choice = { $ballots ->
    [one] Il ne reste aucun choix sur { $ballots } bulletin, qui vaut { $worth }.
   *[other] Il ne reste aucun choix sur { $ballots } bulletins, qui valent { $worth }.
  }
count-stage-stage = l’étape { $stage }
count-reaches-quota-reach = { $count ->
    [one] { $names } atteint le quotient et obtient un siège.
   *[other] { $names } atteignent le quotient et obtiennent un siège.
  }
count-reaches-reach-quota = { $count ->
    [one] { $names } atteint le quotient et obtiendrait un siège.
   *[other] { $names } atteignent le quotient et obtiendraient un siège.
  }
count-elected-without-quota = { $count ->
    [one] { $names } obtient un siège sans le quotient, car il ne reste pas plus d’options que de sièges.
   *[other] { $names } obtiennent un siège sans le quotient, car il ne reste pas plus d’options que de sièges.
  }
count-would-elected-without = Un siège reviendrait à { $names } sans le quotient, car il ne reste pas plus d’options que de sièges.
count-chart-exhausted = Aucun autre choix
count-answer = Réponse
count-share-weight = Part pondérée
count-share = Part
count-cost = Coût en { $currency }
count-yes = Oui
count-heading-cost = Coût
count-every-voter-share = Chaque votant dispose d’une part du budget, et une option n’est financée que si ses soutiens peuvent encore la payer.
count-only-votes-funded = Seules les voix des options financées sont affichées.
count-author-chose-only = { $voters ->
    [one] L’auteur a choisi le seul votant.
   *[other] L’auteur a choisi les { $voters } votants.
  }
count-abstained = Abstentions : { $abstained }.
count-vote-secret-ballots = Le vote était secret : les bulletins sont chiffrés ; les preuves n’ont encore été examinées par personne en dehors du projet.
count-with-gain = { $votes } (+{ $gained })
count-count = Le décompte de { $id }
count-stage-index = Étape { $index }
count-unreadable = Ce décompte est illisible. La raison figure dans le journal du serveur.
count-votes-count-only-quorum = Voix qui ne comptent que pour le quorum : { $left_out_count }
count-how-votes-moved = Les reports de voix
count-how-votes-moved-from = Les reports de voix d’un tour à l’autre. Le tableau ci-dessus donne les mêmes chiffres.
count-no = Non

## decision

decision-no-quorum-too = quorum non atteint : trop peu de participants
decision-no-consensus-neither = sans consensus : aucun camp n’a atteint le seuil
decision-escalated-policys-arbiter = en arbitrage : l’arbitre prévu par les règles doit décider
decision-halted-too-many = interrompue : trop de votants sont signalés, un administrateur du site doit donc examiner le vote
decision-expired-deadline-passed = expirée : le délai est passé avant l’ouverture du vote
decision-contested-count-omits-ballots = contestée : le décompte omet des bulletins
decision-sealed-ballots-still-encrypted = scellée : les bulletins sont encore chiffrés

## decisions

decisions-all = Toutes
decisions-open = En cours
decisions-decisions = Décisions
decisions-minutes = Procès-verbal
decisions-outcomes = Suivi
decisions-meetings = Assemblées
decisions-drafts = Brouillons
decisions-there-nothing-here-yet = Il n’y a encore rien ici.
decisions-show-older-ones = Afficher les plus anciennes

## delegate

delegate-everything = Tout
delegate-critical-proposals = Les propositions critiques
delegate-standard-proposals = Les propositions ordinaires
delegate-scope-decisions = Les décisions
delegate-subject-everything = tous les sujets
delegate-proposals = les propositions de catégorie { $category }
delegate-decision-proposals = les propositions de décision
delegate-proposals-of-type = les propositions de type { $kind }
delegate-maybe-others = { $names }, et peut-être d’autres
delegate-let-vote-you = Déléguer votre vote à { $to } ?
delegate-from-now-vote = Désormais, quand { $to } vote sur { $subject }, son vote compte aussi pour vous, sauf si vous votez vous-même. Cela ne vaut ni pour les votes déjà ouverts, ni pour les votes secrets, ni pour les approbations.
delegate-if-they-let = Si cette personne délègue à son tour, son délégué vote aussi en votre nom.
delegate-reader-cannot-vote-present = { $to } a le rôle de lecteur et ne peut pas voter pour le moment.
delegate-let-them-vote-me = Lui déléguer mon vote
delegate-cancel = Annuler
delegate-let-somebody-vote-you = Déléguer votre vote
delegate-their-vote-also = Le vote de cette personne compte aussi pour vous, sauf si vous votez vous-même, ce qui reste toujours possible. Si elle délègue à son tour, votre voix est transmise aussi.
delegate-choose-who-votes-you = Choisissez qui vote en votre nom.
delegate-what = Sur quoi ?
delegate-continue = Continuer
delegate-you-must-still = { $count ->
    [one] <b>Vous devez encore voter vous-même</b> dans ce vote déjà ouvert :
   *[other] <b>Vous devez encore voter vous-même</b> dans ces votes déjà ouverts :
  }
delegate-open-vote-keeps = Dans un vote déjà ouvert, votre délégué reste celui du moment de l’ouverture. Pour remplacer son choix, votez vous-même :
delegate-votes-you = { $delegate } vote en votre nom.

## draft

draft-editors = Rédacteurs
draft-by = Par { $owner }
draft-untitled-draft = Brouillon sans titre
draft-comment-comments = { $count ->
    [one] { $count } commentaire
   *[other] { $count } commentaires
  }
draft-open-suggestion-open-suggestions = { $count ->
    [one] { $count } suggestion en attente
   *[other] { $count } suggestions en attente
  }
draft-draft-deleted = Ce brouillon a été supprimé
draft-owner-manager-deleted-expired = Son responsable ou un gestionnaire l’a supprimé, ou il a expiré.
draft-see-all-drafts = Voir tous les brouillons
draft-choose-editors = Choisir les rédacteurs
draft-owner-cannot-submit = { $owner } ne peut plus soumettre ce brouillon.
draft-take-over = Reprendre le brouillon
draft-back = Retour à { $title }
draft-editors-change-text = Les rédacteurs modifient le texte, et acceptent ou rejettent les suggestions. Personne d’autre que vous ne peut soumettre le brouillon. La proposition citera leurs noms.
draft-save-editors = Enregistrer les rédacteurs
draft-only-owner-can = Seul le responsable du brouillon peut choisir les rédacteurs, tant que le brouillon n’est pas soumis.
draft-kept-copies = Copies conservées
draft-draft-no-history = Un brouillon n’a pas d’historique : les mots supprimés sont perdus. Un rédacteur peut conserver une copie des textes et la rétablir plus tard.
draft-name-copy = Nom de la copie
draft-keep-copy = Conserver une copie
draft-there-no-copies-yet = Il n’y a pas encore de copie.
draft-unnamed-copy = Copie sans nom
draft-kept = Conservée par { $author }.
draft-options = Options
draft-replace-texts-draft = Remplacer les textes du brouillon par cette copie ? Les textes actuels seront perdus, sauf si vous en avez conservé une copie.
draft-put-copy-back = Rétablir cette copie
draft-draft-these-texts = Le brouillon contient ces textes.
draft-delete-copy-everybody = Supprimer cette copie pour tout le monde ?
draft-delete-copy = Supprimer cette copie
draft-submitted = Soumis sous le numéro <a>{ $id }</a>.
draft-draft = <a>Brouillon</a> rédigé par { $owner }
draft-draft-by-with-owner-editors = <a>Brouillon</a> rédigé par { $owner }, avec { $editors }
draft-draft-submitted-cannot = Ce brouillon a été soumis sous le numéro <a>{ $proposal_id }</a> et ne peut plus être modifié.
draft-some-changes-not-submitted = Certaines modifications n’ont pas été soumises.
draft-they-arrived-too = Elles sont arrivées trop tard : le texte ci-dessous diffère donc de la proposition.
draft-page-only-shows = Cette page ne fait qu’afficher le brouillon. Pour le modifier, utilisez { $command } ou le navigateur de votre inscription.
draft-suggest-change-type = Pour suggérer une modification, saisissez-la dans le texte. Les rédacteurs décideront.
draft-up-date = À jour
draft-saving = Enregistrement…
draft-saved-several-servers = Enregistré sur plusieurs serveurs
draft-saved-one-server = Enregistré sur un serveur
draft-connecting = Connexion…
draft-not-sent-yet = Pas encore envoyé
draft-your-suggestion-sent = Votre suggestion a été envoyée
draft-saved-only-device = Enregistré seulement sur cet appareil. L’envoi se fera dès qu’un serveur répondra.
draft-not-saved-keep = Non enregistré. Gardez cette page ouverte jusqu’à ce qu’un serveur réponde.
draft-no-server-answers = Aucun serveur ne répond. Vous pouvez continuer à écrire.
draft-server-lacks-your = Ce serveur n’a pas vos dernières modifications. Elles restent sur cette page jusqu’à ce qu’il les reçoive.
draft-not-accepted = Non accepté : { $refusal }.
draft-this-draft-was-deleted = Ce brouillon a été supprimé.
draft-suggest = Suggérer
draft-discard = Abandonner
draft-use-servers-text = Prendre le texte du serveur
draft-comment = Commenter ce passage
draft-change-draft-turn-javascript = Pour modifier un brouillon, activez JavaScript.
draft-show-how-text = Afficher l’aperçu du texte
draft-there-no-text-yet = Il n’y a pas encore de texte.
draft-how-do-people-answer = Comment répond-on ?
draft-how-long-can = Combien de temps peut-on voter ?
draft-go-submit = Continuer pour soumettre
draft-you-choose-other = Vous choisirez ensuite les autres paramètres, et vérifierez tout avant de signer.
draft-suggestions = Suggestions
draft-show-decided = { $count ->
    [one] Afficher { $count } suggestion traitée
   *[other] Afficher les { $count } suggestions traitées
  }
draft-comments = Commentaires
draft-there-no-comments-yet = Il n’y a pas encore de commentaire.
draft-comment-some-words = Pour commenter un passage, sélectionnez-le dans le texte.
draft-your-comment = Votre commentaire
draft-support = Soutiens
draft-supporters-not-shown = Les soutiens ne sont pas affichés pendant un vote masqué ou secret.
draft-withdraw-my-support = Retirer mon soutien
draft-support-draft = Soutenir ce brouillon
draft-this-draft = Ce brouillon
draft-only-members-your = Seuls les membres de votre groupe le voient, et rien n’y est signé.
draft-deleted-unless-somebody-changes = Il sera supprimé le { $day }, sauf si quelqu’un le modifie.
draft-deleted = Il sera supprimé le { $day }.
draft-delete-draft-everybody = Supprimer ce brouillon pour tout le monde, avec ses commentaires ? C’est irréversible.
draft-delete-draft = Supprimer ce brouillon
draft-drafts = Brouillons
draft-draft-members-write = Dans un brouillon, des membres rédigent ensemble une proposition avant que son responsable la soumette. Tout votre groupe peut le lire, le commenter et suggérer des modifications.
draft-title-new-draft = Titre du nouveau brouillon
draft-start-draft = Créer un brouillon
draft-there-no-drafts-yet = Il n’y a pas encore de brouillon.
draft-being-written = En cours de rédaction
draft-text-yours-only-device = Ce texte que vous avez écrit n’existe que sur cet appareil
draft-could-not-saved = Il n’a pas pu être enregistré. Copiez ce dont vous avez encore besoin.
draft-remove-from-device = Le retirer de cet appareil

## effect

effect-effect = L’effet
effect-author-expects = Effet attendu par l’auteur :
effect-report-due = Un rapport est attendu le { $at }.
effect-report-due-after = Un rapport est attendu { $time } après la fin du vote.
effect-reports-had-intended-effect = { $by } rapporte que la décision a eu l’effet voulu.
effect-reports-did-not = { $by } rapporte que la décision n’a pas eu l’effet voulu.
effect-report-effect = Faire un rapport sur l’effet
effect-conflict = la proposition a été approuvée, mais n’a rien changé, car { $later } a modifié la même chose entre-temps
parameter-unset = (non défini)
parameter-sets-from-to = cela fait passer { $name } de { $from } à { $to }
parameter-sets-to = cela fixe { $name } à { $to }
parameter-if-version = si { $name } est toujours à la version { $version }
parameter-overwrites = même si une proposition ultérieure l’a modifié
effect-only-looks-like-change = cela ressemble à une modification du cluster, mais ne change rien dans Aegis
effect-unknown-document = cette version d’Aegis ne peut pas dire ce que fait la proposition
effect-committee = si elle est approuvée, le comité qui certifie toutes les décisions change
effect-deciders = si elle est approuvée, d’autres agents décident de tout ce qui touche l’ensemble des espaces
effect-meeting-rules = si elle est approuvée, les assemblées de cet espace décident selon ces règles, avec leur propre quorum
effect-signing-keys = si elle est approuvée, chaque signataire reçoit une nouvelle clé
effect-experiment = si elle est approuvée, le cluster autorise ou interdit une expérimentation
effect-policies = si elle est approuvée, de nouvelles règles s’appliquent aux propositions suivantes
effect-category-policy = si elle est approuvée, d’autres règles s’appliquent aux propositions d’une catégorie
effect-module = si elle est approuvée, le cluster enregistre un module comme activé ou désactivé
effect-report-weights = si elle est approuvée, les prochains rapports des oracles donnent un pouvoir de vote selon d’autres pondérations
effect-rollback = si elle est approuvée, les modifications de { $target } sont annulées
effect-agent-active = si elle est approuvée, l’agent { $target } retrouve ses droits
effect-agent-removed = si elle est approuvée, l’agent { $target } est retiré
effect-agent-restricted = si elle est approuvée, les droits de l’agent { $target } sont restreints
effect-agent-quarantined = si elle est approuvée, l’agent { $target } est mis en quarantaine
effect-agent-escalated = si elle est approuvée, le cas de l’agent { $target } est porté au niveau supérieur
effect-agent-terminated = si elle est approuvée, l’agent { $target } est définitivement exclu

## election

election-no-other-option-vote = aucune autre option n’a de voix
election-no-other-option = aucune autre option n’a la majorité requise
election-no-other-option-ahead = aucune autre option ne devance le choix de n’en retenir aucune
election-wins = { $winner } l’emporte
election-tie-between = Égalité entre { $tied }
election-wins-by-rule = { $winner } l’emporte selon la règle de départage
election-could-have-won = Avec un autre départage, la victoire aurait pu revenir à { $others }.
election-seats-filled = { $filled ->
    [one] { $filled } siège pourvu sur { $seats }
   *[other] { $filled } sièges pourvus sur { $seats }
  }
election-seats-filled-tie = { $filled ->
    [one] { $filled } siège pourvu sur { $seats }, avec une égalité
   *[other] { $filled } sièges pourvus sur { $seats }, avec une égalité
  }
election-wins-winner = { $winner } l’emporte.
election-elected = Élu(e)s : { $names }.
election-seat-stays-seats = { $seats ->
    [one] { $seats } siège reste vacant, car { $reason }.
   *[other] { $seats } sièges restent vacants, car { $reason }.
  }
election-tied = { $tied } sont à égalité.
election-tied-seat-seats = { $seats ->
    [one] { $tied } sont à égalité pour le siège.
   *[other] { $tied } sont à égalité pour les { $seats } sièges.
  }
election-tied-last-seat-seats = { $seats ->
    [one] { $tied } sont à égalité pour le dernier siège.
   *[other] { $tied } sont à égalité pour les { $seats } derniers sièges.
  }
election-vote-tie-decides-nothing = Dans ce vote, une égalité ne décide rien.
election-rule-ties-wins = Selon la règle de départage, { $names } l’emporte.
election-rule-ties-elected = { $count ->
    [one] Selon la règle de départage, { $names } obtient un siège.
   *[other] Selon la règle de départage, { $names } obtiennent un siège.
  }
election-tie-decides-nothing = Une égalité ne décide rien.
election-if-nothing-else = Si rien d’autre ne départage des options à égalité, la première de la liste l’emporte.
election-if-nothing-else-separates = Si rien d’autre ne départage des options à égalité, elles l’emportent dans cet ordre : { $order }.

## export

export-export-everything = Tout exporter
export-only-members-can = Seuls les membres peuvent exporter leur groupe ici.
export-export-your-groups = L’export contient les membres, les propositions, les brouillons, les commentaires, les procès-verbaux et les décisions de votre groupe, avec les bulletins signés. N’importe qui peut le vérifier sans ce site. Les réponses qui vous sont masquées n’y figurent pas.
export-decisions-whose-ballots = Décisions dont les bulletins ont été supprimés : { $decisions_without_ballots }. Seul un export antérieur contient ces bulletins : conservez-le aussi.
export-your-group-too = Votre groupe a trop de données pour un seul téléchargement. Cette commande n’a pas de limite :
export-save-export = Enregistrer l’export
export-can-take-minute = Cela peut prendre une minute. Le fichier indique qui a voté quoi : gardez-le en lieu sûr.
export-check = Le vérifier
export-unpack-file-get = Décompressez le fichier. Procurez-vous le fichier { $file } auprès d’une personne de confiance, puis exécutez :

## follow-up

follow-up-what-you-can-do = Ce que vous pouvez faire
follow-up-appeal-against-decision = Faire un recours contre cette décision
follow-up-possible-until = C’est possible jusqu’au { $until }.
follow-up-cancel-proposal = Annuler cette proposition
follow-up-propose-copy = Proposer une copie

## fork

cluster-fork-detail = Un nœud a menti, ou a été ramené à une copie plus ancienne de ses données.
cluster-forked = L’historique du cluster a divergé.
cluster-gigabytes = { $size } Go
cluster-free-disk = Disque libre
cluster-version = Version
cluster-what-to-do = Que faire
cluster-page-cut-off = Cette page ne reçoit pas de réponse de { $node }.
cluster-try-other-node = Elle montre l’état du { $now }. Un autre nœud en sait peut-être plus.
cluster-raft-log = Le journal (Raft)
cluster-pbft-committee = Le comité de certification (PBFT)
cluster-leads-in-term = { $node } est le meneur du mandat { $term }.
cluster-nobody-leads-in-term = Le mandat { $term } n’a pas de meneur.
cluster-committed-up-to = Une majorité a enregistré le journal jusqu’à l’entrée { $entry }.
cluster-newest-entry = Dernière entrée
cluster-seat = Siège
cluster-primary = Primaire
cluster-signing = Signe
cluster-last-signed = Dernière signature
cluster-signatures-needed = Chacune exige la signature de { $quorum } sièges sur { $seats }.
cluster-epoch-and-view = C’est l’époque { $epoch }, vue { $view }.
cluster-waiting-for-certificate = En attente de certificat : { $count }
cluster-last-minutes = Les dernières minutes
cluster-certificates = Certificats

## home

home-nothing-open-voting = Aucun vote n’est ouvert
home-open-votes = Votes ouverts
home-more-votes-open = D’autres votes sont ouverts
home-many-things-wait-you = De nombreux points vous attendent
home-nothing-waits-you = Rien ne vous attend
home-one-thing-waits = { $count ->
    [one] { $count } point vous attend
   *[other] { $count } points vous attendent
  }
home-votes-you-unless = { $delegate } vote en votre nom, sauf si vous votez vous-même.
home-asks-your-approval = { $person } demande votre approbation.
home-asks-approval = { $person } demande une approbation.
home-administrator-proposes = Proposé par un administrateur du site.
home-proposes = Proposé par { $person }.
home-approval = Approbation
home-vote-now-meeting = Vote en cours, en assemblée
home-kind-vote = Vote
home-voted = { $voted ->
    [one] { $voted } sur { $size } a voté
   *[other] { $voted } sur { $size } ont voté
  }
home-your-group-will = Votre groupe sera supprimé le { $at }, avec toutes ses décisions. D’ici là, un responsable peut l’empêcher, et vous pouvez <a>enregistrer une copie</a>.
home-you-will-find = Vous trouverez ici les votes et les approbations.
home-see-all-decisions = Voir toutes les décisions
home-until = Jusqu’au { $until }
home-see-all-open-votes = Voir tous les votes ouverts
home-meetings = Assemblées
home-you-voted = Vous avez voté
home-ballots-lost = La restauration a perdu vos votes sur ces propositions
home-you-can-read = Vous pouvez lire ces propositions, mais ce sont d’autres qui décident.
home-decided-lately = Décisions récentes
home-propose-something = Faire une proposition
home-do-you-want = Voulez-vous recevoir un courriel à l’ouverture d’un vote ?
home-enter-your-address = Saisir votre adresse
home-you-can-read-what = Vous pouvez lire ce qui est public. Pour voter, ouvrez le lien de votre invitation dans ce navigateur. Après une déconnexion, ou si vous avez un code de récupération, allez dans <a>Vos clés</a>.
home-did-you-come = Vous venez d’une application de messagerie ? Elle a peut-être son propre navigateur. Copiez le lien dans le navigateur utilisé pour votre inscription.

## invite

invite-invite-people = Inviter des personnes
invite-here-only-operator = Ici, seul l’opérateur invite des personnes.
invite-only-owners-managers = Seuls les responsables et les gestionnaires invitent des personnes.
invite-see-members = Voir les membres
invite-invited = Personnes invitées : { $invited }.
invite-links-go-out-mail = Liens envoyés par courriel : { $mailed }.
invite-send-each-link = Envoyez chaque lien ci-dessous à la personne concernée, et à personne d’autre : quiconque l’ouvre s’inscrit sous ce nom.
invite-download-links-table = Télécharger le tableau des liens
invite-names = Noms
invite-one-person-each = Une personne par ligne. Vous pouvez ajouter une adresse de courriel, par exemple : Anne Martin, anne@example.org
invite-list-members = Ou une liste de membres
invite-excel-file-xlsx = Un fichier Excel (.xlsx) ou CSV, de 20 Mo au maximum.
invite-encoding = Encodage d’un fichier CSV
invite-change-encoding-if-refused = Ne le changez que si le fichier est refusé. Vérifiez ensuite que les noms s’affichent bien.
invite-check-before-you-invite = Vérifier avant d’inviter
invite-nobody-invited-yet = Personne n’est encore invité
invite-lines-correct-first = Lignes à corriger d’abord : { $problems }
invite-invite = À inviter
invite-invited-before = Déjà invités
invite-members-already = Déjà membres
invite-name = Nom
invite-what-happens = Ce qui se passe
invite-gets-link = Reçoit un lien
invite-link-already = A déjà un lien
invite-member-already = Est déjà membre
invite-removed-gets-no-link = Membre retiré, ne reçoit pas de lien
invite-weight = Poids { $weight }
invite-table-shows-only = Le tableau n’affiche que les premières lignes.
invite-button = Inviter
invite-these-other-people = Ce sont des homonymes
invite-removed-back = Réinviter les membres retirés
invite-back = Retour
invite-not-joined-yet = Pas encore inscrits : { $waiting }
invite-search-name = Rechercher par nom
invite-invited-by-on-asker-created = Invitation créée par { $asker } le { $created }.
invite-new-key-asked = Une nouvelle clé a été demandée par { $asker } le { $created }.
invite-link-works-until = Le lien fonctionne jusqu’au { $until }.
invite-link-expired = Le lien a expiré.
invite-goes-out-mail = Il est envoyé par courriel.
invite-not-mailed-address = Il n’a pas été envoyé : cette adresse a déjà reçu son unique courriel.
invite-not-mailed-todays = Il n’a pas été envoyé : la limite de courriels du jour est atteinte. Invitez de nouveau les mêmes personnes demain.
invite-not-mailed-address-not = Il n’a pas été envoyé : l’adresse n’est pas valide.
invite-show-message = Afficher le message
invite-copy-message = Copier le message
invite-create-new-link = Créer un nouveau lien ? Le précédent cessera de fonctionner.
invite-new-link = Nouveau lien
invite-revoke-link-stops = Révoquer ce lien ? Il cessera aussitôt de fonctionner.
invite-revoke = Révoquer
invite-copied = Copié.
invite-these-first-search = Voici les premiers résultats sur { $matches }. Faites une recherche pour en trouver d’autres.
invite-nobody-name-waiting = Personne de ce nom n’est en attente.
invite-joined = Inscrits : { $joined }
invite-these-joined-last = Ce sont les dernières personnes inscrites.
invite-see-all-members = Voir tous les membres
invite-turn-javascript-page = Activez JavaScript pour cette page. Votre navigateur signe vos demandes, et sa clé ne le quitte jamais.
invite-browser-does-not = Ce navigateur ne sait pas où l’on s’inscrit. Saisissez d’abord l’adresse dans <a>Vos clés</a>.
invite-service-creates-links = Le service qui crée les liens ne répond pas. Réessayez dans un instant.
invite-language = Langue des invitations

## inviting

inviting-operator = l’opérateur
invite-message =
    Bonjour { $name },

    Nous vous invitons à voter dans { $group }. Ouvrez ce lien sur le téléphone ou l’ordinateur avec lequel vous voulez voter, puis choisissez « S’inscrire ». Ce lien est strictement personnel et fonctionne jusqu’au { $until }.

    { $link }
keys-replacement-message =
    Bonjour { $name },

    Ce lien vous permet de voter de nouveau dans { $group }. Ouvrez-le sur votre nouveau téléphone ou ordinateur. Il est strictement personnel, et votre nouvel appareil fonctionnera deux jours après l’ouverture du lien.

    { $link }

## join

join-use-recovery-code = Utiliser un code de récupération
join-join = S’inscrire à { $cluster }
join-turn-javascript-browser = Activez JavaScript pour que ce navigateur puisse conserver votre clé.
join-copy-whole-address = Ou copiez l’adresse complète de cette page et exécutez { $command }.
join-page-open-inside = Cette page est ouverte dans { $app }
join-your-key-would = Votre clé resterait dans cette application, et vous ne pourriez pas voter avec votre navigateur habituel. Choisissez <b>Ouvrir dans le navigateur</b> dans le menu de l’application, ou copiez le lien dans votre navigateur habituel.
join-you-join = Vous vous inscrivez sous le nom <b>{ $name }</b>.
join-you-add-device = Vous ajoutez cet appareil pour <b>{ $name }</b>. Il pourra voter après un jour. D’ici là, vous pouvez le refuser sur votre autre appareil.
join-link-gives-new = Ce lien donne à <b>{ $name }</b> une nouvelle clé à la place d’une clé perdue. Elle fonctionnera après deux jours. D’ici là, chacun de vos anciens appareils peut la refuser.
join-there-no-password = Il n’y a pas de mot de passe. Ce navigateur conserve une clé pour vous et s’en sert pour signer vos votes.
join-somebody-else-uses = Une autre personne utilise aussi ce navigateur. Les deux clés restent ici, et vous passez de l’une à l’autre dans <b>Vos clés</b>. Chacun de vous pourrait alors voter à la place de l’autre.
join-button = S’inscrire
join-join-here-anyway = S’inscrire ici quand même
join-join-browser-which = Inscrivez-vous dans le navigateur avec lequel vous voterez. Une fenêtre privée oublie la clé, et une application de messagerie a parfois son propre navigateur.
join-recovery-code = Code de récupération
join-recovery-code-26 = Un code de récupération compte 26 lettres et chiffres. Vérifiez que vous les avez tous saisis.
join-code-does-not = Ce code ne fonctionne pas. Vérifiez chaque caractère, et saisissez aussi votre identifiant s’il figure à côté du code. Un code révoqué ne fonctionne plus jamais.
join-page-cannot-find = Cette page ne peut pas savoir à qui appartient ce code. Saisissez l’identifiant qui figure à côté de votre code.
join-your-id = Votre identifiant
join-use-code = Utiliser ce code
join-without-code-ask = Sans code, demandez un nouveau lien à la personne qui vous a envoyé l’invitation. Vos votes passés restent valables.
join-code-right = Ce code est correct.
join-code-right-but = Ce code est correct, mais il est encore en attente.
join-you-do-not = Vous n’en avez pas besoin maintenant, car ce navigateur a <a>une de vos clés</a>.
join-one-moment = Un instant…
join-you-joined = Votre inscription est faite.
join-your-key-wait = Votre clé est en attente
join-works-from = Elle fonctionnera à partir du <b>{ $from }</b>.
join-you-can-close = Vous pouvez fermer cette page. Passé ce délai, ouvrez n’importe quelle page du site { $cluster } dans ce navigateur, et vous pourrez voter.
join-delay-gives-you = Ce délai vous laisse le temps de refuser une clé qui n’est pas la vôtre. Si un vote se termine avant, demandez à la personne qui gère ce site d’approuver votre clé dès maintenant.
join-link-no-invitation = Ce lien ne contient pas d’invitation. Ouvrez le lien reçu en entier, y compris la partie après { $code }. Si vous avez déjà appuyé sur « S’inscrire », rouvrez le lien dans ce navigateur.
join-invitation-expired-ask = Cette invitation a expiré. Demandez-en une autre.
join-link-expired-create = Ce lien a expiré. Créez-en un autre sur votre autre appareil.
join-invitation-used-already = Cette invitation a déjà été utilisée dans un autre navigateur. Votez avec celui-là, ou demandez une autre invitation.
join-if-you-joined = Si votre inscription est déjà faite, vous pouvez <a>utiliser votre code de récupération</a>.
join-you-could-not-join = Vous n’avez pas pu vous inscrire : { $refusal }.
join-server-does-not = Le serveur ne répond pas pour le moment. Rien n’est perdu : réessayez dans un instant, dans ce navigateur.
join-clock-device-wrong = L’horloge de cet appareil n’est pas à l’heure. Elle indique { $device-time } au lieu de { $true-time }. Activez la date et l’heure automatiques dans les paramètres de l’appareil, puis réessayez.
join-try-again = Réessayer
join-link-made-another = Ce lien a été créé pour un autre site. Prévenez la personne qui vous a envoyé l’invitation.
join-browser-too-old = Ce navigateur est trop ancien pour créer une clé. Mettez-le à jour, ou ouvrez cette page dans Chrome 137, Edge 137, Firefox 136, Safari 17 ou une version plus récente.
join-browser-cannot-keep = Ce navigateur ne peut pas conserver de clé. Utilisez une fenêtre normale plutôt que privée, et autorisez les cookies pour ce site. Sur un iPhone en mode Isolement, excluez ce site de ce mode. Pour Firefox, il faut au moins la version 136.
join-browsers-only-keep = Les navigateurs ne conservent des clés que pour les pages en HTTPS. Demandez à la personne qui gère { $cluster } une adresse qui commence par { $code }.
join-copy-link-another-browser = Copier le lien pour un autre navigateur
join-copied = Copié.
join-browser-does-not = Ce navigateur n’autorise pas les pages à copier.

## joining

joining-key = cette clé

## keys

keys-your-recovery-code = Votre code de récupération
keys-make-recovery-code = Pour créer un code de récupération, activez JavaScript.
keys-server-does-not = Le serveur ne répond pas pour le moment. Réessayez dans un instant.
keys-browser-no-key = Ce navigateur n’a aucune de vos clés. Allez dans <a>Vos clés</a>.
keys-making-your-code = Création de votre code…
keys-you-can-vote = Vous pouvez maintenant voter dans ce navigateur. Si vous perdez cet appareil ou supprimez les données du navigateur, un code de récupération vous permet de voter de nouveau. Si vous avez déjà un code, il fonctionne toujours.
keys-make-a-recovery-code = Créer un code de récupération
keys-not-now = Plus tard
keys-browser-can-forget = Un navigateur peut oublier votre clé, par exemple après une semaine sans visite. Ce code vous permet de voter de nouveau. Imprimez-le, notez-le ou copiez-le dans votre gestionnaire de mots de passe.
keys-recovery-code = Code de récupération attribué à <b>{ $name }</b> pour { $title }
keys-use-open = Pour l’utiliser, ouvrez <b>{ $address }</b>
keys-works-from = Il fonctionne à partir du { $from }.
keys-whoever-code-can = Quiconque a ce code peut voter à votre place. Gardez-le secret.
keys-if-page-asks = Si la page demande votre identifiant : { $agent_id }
keys-copy = Copier
keys-print = Imprimer
keys-copied-paste-where = Copié. Collez-le à un endroit où vous le retrouverez.
keys-i-saved-code = J’ai conservé le code
keys-after-code-never = Ensuite, le code ne sera plus jamais affiché.
keys-clock-device-wrong = L’horloge de cet appareil n’est pas à l’heure : vous ne pouvez donc pas vous connecter. Activez la date et l’heure automatiques, puis rechargez cette page.
keys-key-browser-does = La clé de ce navigateur ne fonctionne plus. Elle a peut-être été révoquée. Allez dans <a>Vos clés</a>.
keys-key-lost-in-restore = Le cluster a été restauré à un moment où ce navigateur n’avait pas encore sa clé. Rouvrez votre invitation, ou demandez-en une nouvelle.
keys-you-no-longer = Vous n’êtes plus membre. Pour revenir, demandez une nouvelle invitation.
keys-browser-your-key = Ce navigateur a votre clé, mais n’a pas pu se connecter, car le serveur ne répond pas.
keys-your-key-does = Votre clé ne fonctionne pas encore.
keys-see-why = Voir pourquoi
keys-new-device-recovery = Un nouvel appareil ou code de récupération permettra bientôt de voter en votre nom. Si vous ne l’avez pas ajouté, <a>refusez-le</a>.
keys-browser-may-forget = Ce navigateur risque d’oublier votre clé.
keys-save-recovery-code = Conserver un code de récupération
keys-server-does-not-answer = Le serveur ne répond pas pour le moment. Rechargez la page dans un instant.
keys-you-take-part = Vous participez sous le nom <b>{ $name }</b>. Chacun de vos appareils a sa propre clé.
keys-these-pages-sign = Ces pages signent avec votre fichier de clé ; { $command } révoque une clé.
keys-you-new-key = Vous avez une nouvelle clé
keys-asked-worked-if = { $asked_by } l’a demandée, et elle fonctionne depuis le { $used_at }. Si c’est la vôtre, révoquez l’appareil que vous avez perdu. Si ce n’est pas la vôtre, révoquez cette clé et prévenez la personne qui gère ce site.
keys-i-checked-my-devices = J’ai vérifié mes appareils
keys-did-you-ask = Avez-vous demandé une nouvelle clé ?
keys-asked-one-you = { $asked_by } en a demandé une pour vous le { $asked_at }. Elle fonctionnera deux jours après l’ouverture de son lien, et permettra alors de voter en votre nom. Si vous la refusez, aucun responsable ne pourra en demander une autre pendant 30 jours.
keys-refuse-new-key = Refuser la nouvelle clé
keys-browser = Ce navigateur
keys-device = Appareil
keys-from-link-which = Provient d’un lien demandé par un responsable.
keys-added = Ajout le { $since }.
keys-key = Clé { $id }
keys-rename = Renommer
keys-name-device = Nom de cet appareil
keys-save = Enregistrer
keys-revoke = Révoquer
keys-revoke-can-never = Révoquer { $device } ? Cette clé ne pourra plus jamais voter. Les votes déjà exprimés avec elle restent valables.
keys-yes-revoke = Oui, révoquer
keys-join-open-link = Pour vous inscrire, ouvrez le lien de votre invitation dans ce navigateur. Si votre inscription a eu lieu dans un autre navigateur, ouvrez-y <b>Vos clés</b> pour ajouter celui-ci.
keys-you-signed-out = Déconnexion effectuée
keys-your-key-still-browser = Votre clé est toujours dans ce navigateur.
keys-sign = Se connecter
keys-keys-wait = Clés en attente
keys-if-you-did = Si l’une de ces clés n’a pas été ajoutée par vous, refusez-la.
keys-waits = En attente
keys-works-from-from = Fonctionne à partir du { $from }
keys-refuse = Refuser
keys-another-device = Un autre appareil
keys-scan-qr-code = Scannez un code QR avec l’autre appareil, ou ouvrez-y un lien. L’appareil pourra voter après un jour.
keys-qr-code-link = Code QR du lien
keys-works-10-minutes = Il fonctionne pendant 10 minutes. Ne le montrez à personne d’autre.
keys-link-other-device = Le lien pour l’autre appareil
keys-copied = Copié.
keys-add-device = Ajouter un appareil
keys-you-no-recovery-code = Vous n’avez pas de code de récupération.
keys-you-not-saved = Vous n’avez pas encore conservé votre code de récupération.
keys-if-browser-loses = Si ce navigateur perd sa clé, un code sur papier vous permet de voter de nouveau.
keys-you-code-if = Vous avez un code. Si vous l’avez perdu, créez-en un autre et révoquez l’ancien ci-dessus. Un nouveau code fonctionne après un jour.
keys-get-recovery-code = Obtenir un code de récupération
keys-another-device-new = Un autre appareil ou un nouveau code de récupération
keys-browser-needs-address = Pour cela, le navigateur a besoin de l’adresse du service d’inscription : la partie qui précède { $code } dans n’importe quel lien d’invitation.
keys-address = Adresse
keys-continue = Continuer
keys-others-who-use-browser = Autres personnes qui utilisent ce navigateur
keys-switch = Passer à { $person }
keys-key-waits-browser = { $person } a une clé en attente dans ce navigateur.
keys-see-whether-works-yet = Voir si elle fonctionne déjà
keys-whoever-can-use = Quiconque peut utiliser ce navigateur peut voter à votre place. Pour le partager avec un autre membre, ouvrez son invitation ici, ou <a>utilisez son code de récupération</a>.
keys-sign-out = Se déconnecter
keys-after-you-sign = Après la déconnexion, les pages n’affichent que ce qui est public. Votre clé reste dans ce navigateur.
keys-delete-your-key = Supprimer votre clé de ce navigateur
keys-without-another-device = Sans autre appareil ni code de récupération, vous ne pourrez pas voter avant d’avoir reçu un nouveau lien.
keys-yes-delete-key = Oui, supprimer la clé
keys-help-lost-device = Aider { $person } après la perte d’un appareil
keys-another-device-recovery = Avec un autre appareil ou un code de récupération, cette personne n’a pas besoin d’aide. Sinon, vous pouvez créer un lien de remplacement.
keys-whoever-opens-link = Quiconque ouvre le lien peut voter sous le nom { $person }.
keys-first-make-sure = Assurez-vous donc d’abord que la demande vient bien de cette personne, par exemple en l’appelant à un numéro que vous connaissez.
keys-new-device-works = Le nouvel appareil fonctionne deux jours après l’ouverture du lien. D’ici là, chacun de ses anciens appareils affiche un avertissement et peut le refuser. Tous les membres voient que vous en avez fait la demande.
keys-create-replacement-link = Créer un lien de remplacement
keys-cancel = Annuler
keys-send-message = Envoyez ce message à { $person }
keys-take-back-revoke = Pour retirer ce lien, révoquez-le dans <a>Inviter des personnes</a>.

## languages

languages-language = Langue
page-translated-by-model = Ces pages ont été traduites par un modèle de langage, et aucun francophone ne les a relues. En cas de doute, <a>lisez-les en anglais</a>.

## letter

letter-draft-comments-subject = Nouveaux commentaires sur le brouillon { $id }
letter-comments-subject = Nouveaux commentaires sur { $id }
letter-draft-suggestions-subject = Nouvelles suggestions sur le brouillon { $id }
letter-suggestions-subject = Nouvelles suggestions sur { $id }
letter-draft-both-subject = Nouveaux commentaires et suggestions sur le brouillon { $id }
letter-both-subject = Nouveaux commentaires et suggestions sur { $id }
letter-draft-comments-added = { $comments ->
    [one] Le brouillon { $id } a reçu { $comments } commentaire.
   *[other] Le brouillon { $id } a reçu { $comments } commentaires.
  }
letter-comments-added = { $comments ->
    [one] { $id } a reçu { $comments } commentaire.
   *[other] { $id } a reçu { $comments } commentaires.
  }
letter-draft-suggestions-added = { $suggestions ->
    [one] Le brouillon { $id } a reçu { $suggestions } suggestion.
   *[other] Le brouillon { $id } a reçu { $suggestions } suggestions.
  }
letter-suggestions-added = { $suggestions ->
    [one] { $id } a reçu { $suggestions } suggestion.
   *[other] { $id } a reçu { $suggestions } suggestions.
  }
letter-draft-both-added = { $comments ->
    [one] { $suggestions ->
        [one] Le brouillon { $id } a reçu { $comments } commentaire et { $suggestions } suggestion.
       *[other] Le brouillon { $id } a reçu { $comments } commentaire et { $suggestions } suggestions.
      }
   *[other] { $suggestions ->
        [one] Le brouillon { $id } a reçu { $comments } commentaires et { $suggestions } suggestion.
       *[other] Le brouillon { $id } a reçu { $comments } commentaires et { $suggestions } suggestions.
      }
  }
letter-both-added = { $comments ->
    [one] { $suggestions ->
        [one] { $id } a reçu { $comments } commentaire et { $suggestions } suggestion.
       *[other] { $id } a reçu { $comments } commentaire et { $suggestions } suggestions.
      }
   *[other] { $suggestions ->
        [one] { $id } a reçu { $comments } commentaires et { $suggestions } suggestion.
       *[other] { $id } a reçu { $comments } commentaires et { $suggestions } suggestions.
      }
  }
letter-if-you-did = Si vous n’attendiez pas ce courriel, ignorez-le. Vous n’en recevrez pas d’autre.
letter-invitation-subject = Invitation à voter
letter-invitation =
    Un groupe qui vote sur { $site } vous invite.

    1. Pour vous inscrire, ouvrez ce lien dans le navigateur avec lequel vous voulez voter. Il ne fonctionne qu’une fois, ne le transmettez donc pas :

    { $link }

    2. Pour recevoir un courriel à l’ouverture d’un vote, ouvrez ensuite ce lien dans le même navigateur :

    { $confirm }
letter-confirmation-subject = Confirmez votre adresse de courriel
letter-confirmation =
    Quelqu’un souhaite recevoir à cette adresse les courriels sur les votes du site { $site }. Si c’est vous, ouvrez ce lien et choisissez « Confirmer » :

    { $confirm }
letter-key-requested-subject = Quelqu’un a demandé une nouvelle clé en votre nom
letter-key-requested =
    Un responsable de votre groupe a demandé une clé de remplacement pour vous. Quiconque reçoit cette clé peut voter en votre nom. Elle pourra fonctionner après deux jours, ou plus tôt si un opérateur l’approuve.

    Si vous avez perdu votre appareil et demandé de l’aide, vous n’avez rien à faire. Sinon, refusez la clé dès maintenant dans « Vos clés », dans le navigateur avec lequel vous votez :

    { $keys }
letter-key-added-subject = Une nouvelle clé peut voter en votre nom
letter-key-added =
    Un nouvel appareil ou code de récupération permet désormais de voter en votre nom.

    Si c’est le vôtre, vous n’avez rien à faire. Sinon, prévenez la personne qui gère { $site }, vérifiez vos votes en cours et révoquez la clé dans « Vos clés » :

    { $keys }
letter-erasure-subject = Vos textes et votre adresse vont être effacés
letter-erasure =
    L’effacement des textes que vous avez écrits a été ordonné par vous, par un responsable de votre groupe ou par la personne qui gère { $site }. Il a lieu en général après sept jours, et supprime aussi votre adresse de courriel.

    Vous ne recevrez alors plus de courriels sur les votes, ni d’avertissement si quelqu’un demande une clé en votre nom. Pour continuer à les recevoir, saisissez de nouveau votre adresse après l’effacement :

    { $page }
letter-read-answer = Lire et répondre : { $page }
letter-vote-title = Vote : { $title }
letter-you-called-meeting = { $group } vous convoque à une assemblée :
letter-agenda = Ordre du jour :
letter-read-proposals-give-proxy = Lire les propositions ou donner une procuration : { $page }
letter-meeting-title = Assemblée : { $title }
letter-vote-open = Un vote est ouvert dans { $group } :
letter-everybody-votes-again-round = Dans { $group }, tout le monde vote de nouveau, pour le tour { $round } :
letter-read-vote = Lire et voter : { $page }
letter-reminder-title = Rappel : { $title }
letter-your-vote-still-missing = Votre vote manque encore dans { $group } :
letter-result-title = Résultat : { $title }
letter-vote-ended = Un vote s’est terminé dans { $group } :
letter-see-count-proof = Voir le décompte et la preuve : { $page }
letter-report-title = Rapport : { $title }
letter-your-report-decision-due = Votre rapport sur une décision est attendu dans { $group } :
letter-did-effect-you-expected = A-t-elle eu l’effet que vous attendiez ?
letter-read-report = La relire et faire le rapport : { $page }
letter-budget-decided = Le budget est décidé.
letter-election-result = Résultat : { $sentences }
letter-voting-over = Le vote est terminé.
letter-footer = Se désabonner : { $unsubscribe }
letter-you-can-vote-until = Vous pouvez voter jusqu’au { $until }.

## live

live-show-what-new = Afficher les nouveautés
live-news-about-page = Nouveautés de cette page
live-page-may-out-date = Cette page n’est peut-être plus à jour.
live-you-offline-server = Vous êtes hors ligne, ou le serveur ne répond pas. La page réessaie automatiquement.
live-page-out-date = Cette page n’est plus à jour.
live-restored = <b>Le cluster a été restauré depuis une sauvegarde</b> le { $at }. Il est revenu au { $time }, et ce qui s’est passé entre-temps est perdu.

## look

look-change-look = Modifier l’apparence
look-your-change-saved = Votre modification est enregistrée.
look-title = Titre
look-name-your-group = Le nom de votre groupe, en haut de chaque page et dans les courriels.
look-colour = Couleur
look-links-buttons-like = Pour les liens et les boutons, par exemple #1d4f91. Laissez vide pour la couleur habituelle.
look-pick-colour = Choisir une couleur
look-footer = Pied de page
look-one-line-end = Une ligne au bas de chaque page, par exemple votre adresse.
look-save = Enregistrer
look-use-darker-colour = Prendre la couleur plus foncée
look-logo = Logo
look-set-logo-run = Pour définir un logo, exécutez { $command }.
look-choose-picture = Choisir une image
look-png-jpeg-webp = PNG, JPEG ou WebP. Une grande image sera réduite.
look-new-logo = Le nouveau logo
look-file-not-png = Ce fichier n’est pas une image PNG, JPEG ou WebP. Enregistrez-le en PNG, puis choisissez-le de nouveau.
look-save-logo = Enregistrer le logo
look-remove-logo = Retirer le logo
look-address-name = Adresse et nom
look-address-leads-your-group = L’adresse <b>{ $host }</b> mène à votre groupe.
look-operator-can-let = L’opérateur peut relier votre propre adresse à votre groupe.
look-change-name-commands = Modifier le nom pour les commandes
look-name-commands = Nom pour les commandes
look-commands-programs-find = Les commandes et les programmes trouvent votre groupe par ce nom : prévenez donc les personnes qui les utilisent. Il peut contenir les lettres de A à Z sans accents, des chiffres et des traits d’union, mais pas d’espaces.
look-rename = Renommer
look-only-owners-can = Seuls les responsables peuvent modifier l’apparence de leur groupe.

## mail

mail-mail-about-votes = Courriels sur les votes
mail-page-needs-key = Cette page a besoin de la clé d’un navigateur. Ouvrez-la à l’adresse du site { $cluster }, dans le navigateur utilisé pour votre inscription.
mail-turn-javascript-page = Activez JavaScript pour cette page.
mail-browser-no-key = Ce navigateur n’a aucune de vos clés. Ouvrez cette page dans le navigateur utilisé pour votre inscription.
mail-browser-does-not = Ce navigateur ne sait pas où l’on s’inscrit. Saisissez d’abord cette adresse dans <a>Vos clés</a>.
mail-link-incomplete-copy = Ce lien est incomplet. Copiez le lien entier depuis le courriel, puis rouvrez-le.
mail-your-address = Est-ce votre adresse ?
mail-mail-will-go = Les courriels pour { $person } y seront envoyés, y compris les avertissements sur les nouvelles clés.
mail-will-get-mail = Elle recevra les courriels sur les votes, y compris les avertissements sur les nouvelles clés.
mail-go-only-if = Ne continuez que si ce lien ne vous a pas été transmis par quelqu’un d’autre.
mail-link-sent-somebody = Ce lien a été envoyé pour une autre personne. Si vous partagez ce navigateur, passez à cette personne dans <a>Vos clés</a>, puis rouvrez le lien.
mail-confirm = Confirmer
mail-your-address-confirmed = Votre adresse est confirmée
mail-you-get-mail = Vous recevez les courriels à l’adresse <b>{ $confirmed }</b>.
mail-look-into-your-mailbox = Consultez votre messagerie
mail-open-link-mail = Ouvrez le lien du courriel envoyé à <b>{ $pending }</b>. D’ici là, cette adresse ne reçoit aucun courriel sur les votes.
mail-address-gets-only = Une adresse ne reçoit qu’un seul courriel de ce type : regardez donc aussi dans vos indésirables. Si votre groupe a atteint sa limite de courriels du jour, il arrivera demain. Si votre invitation est arrivée par courriel, utilisez son second lien.
mail-use-mail-you-already = Utilisez le courriel déjà reçu
mail-prevent-spam-we = Pour éviter les envois indésirables, nous n’écrivons plus à <b>{ $pending }</b> tant que personne n’a donné suite au dernier courriel.
mail-find-invitation-confirmation = Retrouvez l’invitation ou la confirmation dans cette messagerie, et ouvrez son lien de confirmation dans ce navigateur. Après un désabonnement, ouvrez le lien <b>Se désabonner</b> dans l’un de nos courriels, puis choisissez <b>Réautoriser les courriels</b>.
mail-if-all-these = Si vous n’avez plus aucun de ces courriels, saisissez une autre adresse, ou contactez la personne qui gère { $cluster }.
mail-your-address-deleted = Votre adresse est supprimée. Vous ne recevrez plus de courriels.
mail-mail-not-turned = Les courriels ne sont pas activés pour votre groupe. La personne qui gère { $cluster } peut les activer. <a>La page d’accueil</a> affiche toujours les votes qui vous attendent.
mail-we-tell-you = Nous vous prévenons quand un vote s’ouvre, quand votre vote manque encore, quand un résultat est connu, et quand quelqu’un demande une clé en votre nom.
mail-mail-address = Adresse de courriel
mail-other-members-owners = Les autres membres et les responsables de votre groupe ne la voient pas.
mail-another-address-replaces = Une nouvelle adresse remplace l’actuelle dès que vous l’avez confirmée.
mail-send-confirmation = Envoyer une confirmation
mail-delete-my-address = Supprimer mon adresse

## meeting

meeting-meeting-can-called = Une assemblée peut être convoquée à tout moment, sans délai de convocation.
meeting-notice-must-given = { $days ->
    [one] La convocation doit être envoyée { $days } jour à l’avance.
   *[other] La convocation doit être envoyée { $days } jours à l’avance.
  }
meeting-there-no-quorum = Aucun quorum n’est exigé : les personnes présentes décident.
meeting-vote-opens-only = Un vote ne s’ouvre que si les présents et les représentés forment { $share } des membres.
meeting-vote-opens-only-if = { $members ->
    [one] Un vote ne s’ouvre que si au moins { $members } membre est présent ou représenté.
   *[other] Un vote ne s’ouvre que si au moins { $members } membres sont présents ou représentés.
  }
meeting-vote-opens-only-if-members = { $members ->
    [one] Un vote ne s’ouvre que si les présents et les représentés forment { $share } des membres, et au moins { $members } membre.
   *[other] Un vote ne s’ouvre que si les présents et les représentés forment { $share } des membres, et sont au moins { $members }.
  }
meeting-there-no-proxies = Les procurations ne sont pas admises.
meeting-member-can-hold = { $most ->
    [one] Un membre peut détenir { $most } procuration.
   *[other] Un membre peut détenir { $most } procurations.
  }
meeting-votes-count-members-weights = Les voix comptent selon le poids des membres.
meeting-every-member-one-vote = Chaque membre a une voix.
meeting-meeting-votes-only = Une assemblée ne vote que sur ce qui figure dans sa convocation.
meeting-meeting-can-also = Une assemblée peut aussi voter sur des propositions qui ne figurent pas dans sa convocation.
meeting-vote-ends-second = { $seconds ->
    [one] Un vote se termine { $seconds } seconde après le dernier appel et ne peut faire l’objet d’aucun recours.
   *[other] Un vote se termine { $seconds } secondes après le dernier appel et ne peut faire l’objet d’aucun recours.
  }
meeting-secret-vote-proxies = Dans un vote secret, les procurations ne comptent ni comme voix ni pour le quorum.
meeting-member-members-present = { $present ->
    [one] { $present } membre était présent à l’ouverture du vote.
   *[other] { $present } membres étaient présents à l’ouverture du vote.
  }
meeting-when-voting-opened = Membres présents à l’ouverture du vote : { $present } ; représentés par procuration : { $represented }.
meeting-chair = Présidence
meeting-secretary = Secrétariat
meeting-deputy-chair-if = Vice-présidence, si vous le souhaitez
meeting-write-share-members = Indiquez la part des membres sous la forme 25 % ou 1/3.
meeting-write-days-notice = Indiquez le délai de convocation par un nombre entier de jours.
meeting-write-number-members = Indiquez un nombre entier de membres.
meeting-write-number-proxies = Indiquez un nombre entier de procurations.
meeting-write-seconds-last = Indiquez la durée du dernier appel par un nombre entier de secondes.
meeting-notice-can-most = Le délai de convocation est de 365 jours au maximum, et un dernier appel doit durer de 15 à 600 secondes.
meeting-write-days-vote = Indiquez la durée de ce vote par un nombre entier de jours.
meeting-rules-meetings = Règles des assemblées
meeting-all-members-vote = Tous les membres votent sur ces règles, qui demandent la majorité d’une décision importante.
meeting-check-rules = Vérifier les règles
meeting-open-voting = Ouvrir le vote
meeting-enter-title = Saisissez le titre.
meeting-enter-place = Saisissez le lieu.
meeting-enter-day-time = Saisissez le jour et l’heure du début de l’assemblée.
meeting-write-hours-whole-number = Indiquez un nombre entier d’heures.
meeting-meeting-can-take = Une assemblée peut durer de 1 à 24 heures.
meeting-choose-chair = Choisissez qui assure la présidence.
meeting-choose-secretary = Choisissez qui assure le secrétariat.
meeting-officers-must-differ = Choisissez une personne différente pour chaque fonction.
meeting-check-meeting = Vérifier l’assemblée
meeting-deputy-chair = Vice-présidence
meeting-place = Lieu : { $place }
meeting-none-can-change = Rien de cela ne pourra être modifié ni effacé ensuite. Personne n’est prévenu avant que vous envoyiez la convocation.
meeting-plan = Planifier
meeting-wording-takes-place-motion = Cette formulation remplace la motion.
meeting-most-votes-win = Le plus grand nombre de voix l’emporte. En cas d’égalité, on tire au sort.
meeting-put-meeting = Soumettre à l’assemblée
meeting-no-notice-yet = Pas encore convoquée
meeting-called = Convoquée
meeting-going = En cours
meeting-over = Terminée
meeting-called-off = Annulée
meeting-name-changed-erased = { $name } (le nom a changé ou a été effacé depuis)
meeting-from-weight-instead = À partir de { $vote }, { $name } avait un poids de { $after } au lieu de { $before }.
meeting-from-could-vote-weight = À partir de { $vote }, { $name } pouvait voter, avec un poids de { $weight }.
meeting-from-could-not-vote = À partir de { $vote }, { $name } ne pouvait plus voter.
meeting-cancelled = { $officer } a annulé ce vote : { $reason }
meeting-committee-certified-outcome = Le comité de certification a certifié le résultat de { $id }.
meeting-sign-minutes = Signer le procès-verbal
meeting-amended = Il s’agit de la motion { $motion }, modifiée par l’amendement { $amendment }.
meeting-amendment-decides-only-wording = Il s’agit d’un amendement à { $motion }. Il ne décide que de la formulation.
meeting-replaced = { $copy } remplace cette proposition.
meeting-not-notice-meeting = Ce point ne figurait pas dans la convocation de l’assemblée.
meeting-lot-recorded = { $winners } : par tirage au sort, consigné par { $chair } et { $witness }.
meeting-recorded-lot-counts = { $chair } a consigné un tirage au sort qui désigne { $winners }. Il comptera dès qu’un autre membre l’aura confirmé.
meeting-mark-replaced = Remplacée
meeting-decided-lot = Décidée par tirage au sort
meeting-decided = Décidée
meeting-last-call-end = { $seconds ->
    [one] Dernier appel : fin dans { $seconds } seconde
   *[other] Dernier appel : fin dans { $seconds } secondes
  }
meeting-open-vote = Ouvrir le vote
meeting-i-saw-lot-drawn = J’ai vu ce tirage au sort
meeting-who-votes-you = Qui vote en votre nom ?
meeting-member-is-members-are-present-present = { $present ->
    [one] { $present } membre est présent.
   *[other] { $present } membres sont présents.
  }
meeting-present-voted = { $voted ->
    [one] { $voted } membre présent sur { $present } a voté.
   *[other] { $voted } membres présents sur { $present } ont voté.
  }
meeting-voting-ended-ballots = Le vote est terminé. Le décompte des bulletins est en cours.
meeting-from-until-latest = Du { $start } au { $end } au plus tard.
meeting-go-back = Retour
meeting-chair-chair = Présidence : { $chair }.
meeting-deputy = Vice-présidence : { $deputy }.
meeting-secretary-secretary = Secrétariat : { $secretary }.
meeting-propose-rules-meetings = Proposer des règles pour les assemblées
meeting-plan-meeting = Planifier une assemblée
meeting-take-numbers-from = Reprenez les chiffres des statuts de votre groupe.
meeting-days-notice = Délai de convocation, en jours
meeting-quorum-share-members = Quorum, en part des membres
meeting-hint-share = Par exemple 25 % ou 1/3. Laissez vide s’il n’y en a pas.
meeting-quorum-number-members = Quorum, en nombre de membres
meeting-leave-empty-none = Laissez vide s’il n’y en a pas.
meeting-proxies-one-member = Procurations qu’un membre peut détenir
meeting-0-there-no-proxies = Avec 0, les procurations ne sont pas admises.
meeting-seconds-last-call = Durée du dernier appel, en secondes
meeting-vote-stays-open = Un vote reste ouvert pendant cette durée après le dernier appel de la présidence.
meeting-votes-count-with-the-members-weights = Les voix comptent selon le poids des membres
meeting-vote-only-what = Ne voter que sur ce qui figure dans la convocation
meeting-days-voting-these-rules = Durée du vote sur ces règles, en jours
meeting-title = Titre
meeting-label-place = Lieu
meeting-start = Début
meeting-time-zone = Le fuseau horaire est { $zone }.
meeting-hours-can-take = Durée maximale, en heures
meeting-no-vote-possible = Aucun vote n’est possible ensuite : prévoyez de la marge.
meeting-minutes = Procès-verbal : { $title }
meeting-meeting-ended = L’assemblée a pris fin le { $time }.
meeting-these-minutes-not-final = Ce procès-verbal n’est pas définitif.
meeting-two-chair-deputy = Il doit être signé par deux personnes parmi la présidence, la vice-présidence et le secrétariat.
meeting-notice = Convocation
meeting-gave-notice = { $name } a envoyé la convocation le { $time }.
meeting-none-given = Aucune n’a été envoyée.
meeting-attendance = Présences
meeting-came = Arrivée le { $time }.
meeting-left = Départ le { $time }.
meeting-gave-proxy = A donné procuration à { $holder }.
meeting-votes = Votes
meeting-there-none = Il n’y en a pas eu.
meeting-notes = Notes
meeting-rules = Règles
meeting-they-adopted-which = { $members ->
    [one] Elles ont été adoptées par le vote <a>{ $proposal }</a> (participation : { $voted } sur { $members } membre).
   *[other] Elles ont été adoptées par le vote <a>{ $proposal }</a> (participation : { $voted } sur { $members } membres).
  }
meeting-electors-their-weights = Les membres ayant le droit de vote et leur poids n’ont pas changé depuis.
meeting-then = Depuis :
meeting-there-such-change = { $count ->
    [one] Il y a en tout { $count } changement de ce type.
   *[other] Il y a en tout { $count } changements de ce type.
  }
meeting-signatures = Signatures
meeting-signed = Signé par { $signer }.
meeting-digest-these-minutes = L’empreinte de ce procès-verbal est { $digest }.
meeting-nobody-written-minutes-yet = Personne n’a encore rédigé le procès-verbal.
meeting-write-minutes = Rédiger le procès-verbal
meeting-change-notes = Modifier les notes
meeting-write-what-lists = Notez ce que les listes ci-dessus ne disent pas, par exemple qu’une personne élue a refusé son mandat. Toute modification supprime les signatures.
meeting-save-draft = Enregistrer le brouillon
meeting-print = Imprimer
meeting-save-file-check = <a>Enregistrez le fichier</a> pour tout vérifier vous-même, avec { $command }.
meeting-belongs-meeting = Ce point relève de l’assemblée <a>{ $title }</a>.
meeting-propose-amendment = Proposer un amendement
meeting-still-missing-more = { $unnamed ->
    [one] Il manque encore : { $names } et { $unnamed } autre.
   *[other] Il manque encore : { $names } et { $unnamed } autres.
  }
meeting-still-missing = Il manque encore : { $names }.
meeting-give-proxy = Donner une procuration
meeting-another-member-can = Un autre membre peut voter en votre nom à l’assemblée <a>{ $title }</a>, après avoir accepté sur cette page-là. Si vous votez vous-même, c’est votre bulletin qui compte.
meeting-you-given-your = Vous avez donné procuration à { $holder }. Dans un vote déjà ouvert, seul votre propre bulletin peut la remplacer.
meeting-withdraw-proxy = Retirer la procuration
meeting-give-the-proxy = Donner la procuration
meeting-choose-somebody = Choisissez quelqu’un.
meeting-meeting-called-off = Cette assemblée est annulée.
meeting-members-not-been = Les membres ne sont pas encore convoqués. Un gestionnaire ajoute les propositions, puis envoie la convocation.
meeting-meeting-over = Cette assemblée est terminée.
meeting-minutes-button = Procès-verbal
meeting-i-am-here = Je suis là
meeting-count-left-out = Le décompte a omis un bulletin : tout le monde vote donc de nouveau.
meeting-your-vote-recorded = Votre vote est enregistré.
meeting-see = Le voir
meeting-vote = Voter
meeting-everybody-sees-count = Tout le monde voit le décompte : le dernier appel ne commence donc que lorsque tous les présents ont voté.
meeting-cancel-vote = Annuler ce vote
meeting-reason-minutes = Raison, pour le procès-verbal
meeting-cancel-the-vote = Annuler le vote
meeting-room = Dans la salle
meeting-last-result = Dernier résultat
meeting-draw-lot-room = Procédez à un tirage au sort dans la salle.
meeting-who-which-won = { $seats ->
    [one] Qui l’a remporté ?
   *[other] Quelles sont les { $seats } options tirées au sort ?
  }
meeting-you-can-record = Vous ne pouvez le consigner qu’une seule fois, et un autre membre doit le confirmer.
meeting-record-lot = Consigner le tirage au sort
meeting-you-marked-present = Votre présence est enregistrée.
meeting-next-vote-appears = Le prochain vote s’affichera ici automatiquement.
meeting-see-next-vote = Pour voir le prochain vote, rechargez cette page.
meeting-proxies = Procurations
meeting-votes-you-unless = { $holder } vote en votre nom, sauf si vous votez vous-même.
meeting-holder-cannot-vote = { $holder } ne peut plus voter pour vous. Votez vous-même, ou donnez votre procuration à quelqu’un d’autre.
meeting-not-accepted-your = { $holder } n’a pas encore accepté votre procuration, qui ne compte donc pas.
meeting-asks-you-vote = { $giver } vous demande de voter en son nom à cette assemblée.
meeting-accept-proxy = Accepter la procuration
meeting-decline = La refuser
meeting-you-also-vote = Vous représentez aussi { $giver }
meeting-give-proxy-back = Rendre la procuration
meeting-agenda = Ordre du jour
meeting-there-nothing-vote-yet = Rien n’est encore soumis au vote.
meeting-amendment-comes-first = Son amendement passe d’abord.
meeting-take-off-agenda = Retirer de l’ordre du jour
meeting-add-motion-election = Ajouter une motion ou une élection
meeting-give-notice = Envoyer la convocation
meeting-votes-notice-names = Votes annoncés dans la convocation
meeting-members-see-meeting = Les membres voient l’assemblée sur leur page d’accueil, et reçoivent un courriel s’ils en ont fait la demande. La convocation ne peut être ni modifiée ni effacée.
meeting-more = Plus
meeting-change-withdraw-your-proxy = Modifier ou retirer votre procuration
meeting-page-projector = Page à projeter
meeting-rules-meeting = Règles de cette assemblée
meeting-ends-latest = Elle se termine au plus tard le { $ends_at }.
meeting-leave-meeting = Quitter l’assemblée
meeting-if-you-go = Si vous partez sans le signaler, vous comptez toujours parmi les présents.
meeting-i-leave = Je pars
meeting-end-meeting = Clore l’assemblée
meeting-has-no-chair = Plus personne ne peut présider cette assemblée. Un responsable du groupe peut y mettre fin.
meeting-call-meeting-off = Annuler l’assemblée
meeting-cannot-undone = C’est irréversible.
meeting-end-now = Clore maintenant
meeting-meetings = Assemblées
meeting-meeting-members-vote = En assemblée, les membres votent dans une même salle, et la présidence ouvre et clôt chaque vote. Il n’y en a pas encore eu.
meeting-earlier-meetings = Assemblées passées
meeting-members-adopted-them = Les membres les ont adoptées par le vote <a>{ $adopted_by }</a>.
meeting-before-first-meeting = Avant la première assemblée, tous les membres votent sur ses règles : convocation, quorum et procurations. Elles entrent en vigueur une fois cette décision mise en œuvre, ce qui prend en général quatre jours.
meeting-propose-other-rules = Proposer d’autres règles
meeting-propose-rules = Proposer des règles
meeting-amendment = Amendement : il ne décide que de la formulation
meeting-amendment-title = Amendement : { $title }
meeting-amendment-has-passed = Un amendement a été adopté. Il reste à voter sur la nouvelle formulation.
meeting-added-candidates = Ajout ultérieur de la présidence : { $names }.
meeting-check-moved-changes = L’amendement apportait ces changements. Vérifiez que la formulation ci-dessous les contient tous.
meeting-items-before = Points avant les votes, un par ligne
meeting-items-after = Points après les votes
meeting-lacks-quorum = Trop peu de membres sont présents pour ce vote.
meeting-lot-fell-on = Le sort a désigné { $winners }.
meeting-move-to-new-wording = Reporter sur la nouvelle formulation
meeting-needs-run-off = Un siège reste vacant : il faut un second tour.
meeting-new-candidates = Nouvelles candidatures, une par ligne
meeting-not-joined = Personnes invitées non inscrites, donc non comptées : { $count }.
meeting-open-at-least-until = Ce vote reste ouvert au moins jusqu’au { $time }.
meeting-proxy-accepted = Acceptée le { $time }.
meeting-proxy-ended = Terminée le { $time }.
meeting-proxy-waits = Une procuration attend votre réponse.
meeting-put-again = Soumettre à nouveau
meeting-puts-again = Cette proposition soumet à nouveau { $earlier }.
meeting-quorum = Présents : { $present } ; représentés : { $represented } ; quorum : { $needed } sur { $members }.
meeting-stopped-for-good = Un vote annulé après un bulletin visible ne peut plus être soumis à cette assemblée.
meeting-take-part-now = Vous pouvez participer dès maintenant.
meeting-too-late = L’assemblée se termine avant que ce vote puisse prendre fin.
meeting-vote-blocks-room = Ce vote doit durer { $duration }. Entre-temps, aucun autre vote ne peut s’ouvrir, et l’assemblée ne peut pas se terminer.
meeting-who-still-stands = Quelles candidatures restent ? Gardez-en au moins une.
meeting-too-few-for-secrecy = Un vote secret exige au moins { $needed } bulletins, sinon il ne décide rien. Présents : { $present }.
meeting-left-without-vote = L’assemblée n’a pas voté sur { $items }.
meeting-not-voted-on = Non soumis au vote
meeting-came-too-often = Vous avez fait trop d’allées et venues pour que votre présence soit de nouveau notée. Vous pouvez toujours voter.

## member

member-role = Rôle
member-groups = Groupes
member-weight = Poids
member-reputation = Réputation
member-some-votes-weighted = { $reputation }. Elle sert à pondérer certains votes.
member-votes-through = Délègue à
delegate-person-on-subject = { $person } sur { $subject }
member-also-votes = Représente aussi
member-joined = Inscription
member-invited = Invitation par
member-operator = L’opérateur
member-new-keys = Nouvelles clés
member-asked-one = { $asker } en a demandé une le { $at }.
member-id = Identifiant
member-let-vote-you = Déléguer votre vote à { $person }
member-name = Nom
member-name-others-see = Nom visible par les autres
member-rename = Renommer
member-remove-from = Retirer du groupe { $group }
member-add-group = Ajouter à un groupe
member-vote-can-limited = Un vote peut être réservé à un groupe. Un nouveau nom en crée un : utilisez les lettres de A à Z sans accents, des chiffres et des traits d’union, par exemple equipe-jardin.
member-add = Ajouter
member-change-role = Changer le rôle
member-if-they-lose = En cas de perte d’appareil ou de départ
member-help-lost-device = Aider après la perte d’un appareil
member-only-operator-can = Seul l’opérateur peut lui donner une nouvelle clé.
member-remove-member = Retirer ce membre
member-leave-group = Quitter le groupe
member-erase-texts = Effacer les textes
member-erases-reasons-votes = Cela efface les justifications de votes et de dérogations, les recours et les rapports écrits par { $person }, après sept jours et pas avant que les décisions soient définitives. Le nom, les votes, les signatures et le journal d’audit restent, tout comme les propositions de ce membre et les messages déjà envoyés.
member-text-texts-erased = { $count ->
    [one] { $count } texte a été effacé.
   *[other] { $count } textes ont été effacés.
  }
member-order-withdrawn = Un ordre d’effacement a été retiré.
member-ordered-order-does = Effacement prévu le { $erasure }. Cet ordre ne couvre pas ce qui a été écrit après le { $erasure2 }.
member-keep-texts = Conserver les textes
member-erase-later-texts = Pour effacer aussi les textes plus récents, donnez un nouvel ordre une fois celui-ci terminé. Ou choisissez de conserver les textes, puis redonnez l’ordre aussitôt : les sept jours recommencent alors.
member-erase-all-texts = Effacer tous les textes
member-reader = Lecteur
member-reads-but-cannot = lit, mais ne peut ni voter ni proposer
member-member = Membre
member-votes-proposes = vote et propose
member-manager = Gestionnaire
member-also-invites-people = peut aussi inviter des personnes et gérer les groupes
member-owner = Responsable
member-also-gives-roles = peut aussi attribuer les rôles et retirer des membres
member-may-not-propose = { $role }, sans droit de proposer
member-suspended = { $role }, droits suspendus
member-no-longer-member = N’est plus membre
member-everybody = Tout le monde
member-there-nobody-here = Il n’y a ici personne que vous puissiez voir.
member-nobody-name = Personne ne porte ce nom.
member-does-not-work-yet = Elle ne fonctionne pas encore.
member-added = Elle a été ajoutée.
member-member-refused = Le membre l’a refusée.
member-former-member = (ancien membre)
member-weights-unused = Ici, les votes ne tiennent pas compte des poids, sauf si les votants dépensent des crédits ou si les règles d’une assemblée le prévoient.
member-weights-in-categories = Seuls les votes de catégorie { $categories } tiennent compte des poids, sauf si les votants dépensent des crédits ou si les règles d’une assemblée le prévoient.
member-you-not-voted = Vous n’avez pas participé à ces votes ouverts. Leur quorum reste inchangé.
member-they-not-voted = Cette personne n’a pas participé à ces votes ouverts. Cela n’abaisse pas le quorum, et un vote peut se terminer aussitôt s’il n’attend plus qu’elle.
member-this-also-ends = Cela met aussi fin à ce qui suit :
member-ends-delegations = Le vote pour { $names }.
member-ends-office = Une fonction dans l’assemblée { $meeting }. Sans président ni suppléant, un responsable ne peut qu’y mettre fin.
member-ends-proxies = Les procurations de { $names } pour l’assemblée { $meeting }.
member-ends-draft = Le droit de soumettre le brouillon { $draft }. Un responsable ou un gestionnaire peut le reprendre.
member-ends-invitations = Invitations encore ouvertes : { $count }.
member-their-delegate-counts = son délégué ne compte pour elle que s’il a déjà voté.
member-you-only-owner = Il n’y a pas d’autre responsable que vous. Sans responsable, aucun membre ne pourrait attribuer des rôles, retirer quelqu’un ou examiner un recours.
member-first-open-members = Ouvrez d’abord <a>Membres</a> et nommez une autre personne responsable.
member-members = Membres
member-delegation-ended = Une délégation a pris fin
member-no-longer-votes = <b>{ $to }</b> ne vote plus en votre nom sur { $subject }. Votez vous-même, ou choisissez quelqu’un d’autre.
member-hide = Masquer
member-you-also-vote = Vous représentez aussi { $received }, sauf en cas de vote de leur part.
member-who-votes-you = Qui vote en votre nom
member-votes-you-until = <b>{ $to }</b> vote en votre nom sur { $subject } jusqu’au { $until }, sauf si vous votez vous-même.
member-votes-you-unless = <b>{ $to }</b> vote en votre nom sur { $subject }, sauf si vous votez vous-même.
member-end = Y mettre fin
member-search = Rechercher
member-role-groups = Rôle et groupes
member-show-more = Afficher plus
member-leave-the-group = Quitter le groupe ?
member-remove = Retirer { $person } ?
member-you-can-no = Vous ne pourrez plus voter, proposer ni lire ce qui est privé, même dans les votes déjà ouverts. Les votes que vous avez exprimés restent valables.
member-they-can-no = Cette personne ne pourra plus voter, proposer ni lire ce qui est privé, même dans les votes déjà ouverts. Les votes qu’elle a exprimés restent valables.
member-cannot-undone-come = C’est irréversible. Pour revenir, il vous faudra une nouvelle invitation.
member-cannot-undone-come-back = C’est irréversible. Pour revenir, il lui faudra une nouvelle invitation.
member-leave = Quitter
member-remove-button = Retirer
member-cancel = Annuler
member-change-the-role-of-person = Donner un autre rôle à { $person } ?
member-take-vote-away-from = Retirer le droit de vote à { $person } ?
member-make-owner = Nommer { $person } responsable ?
member-make-manager = Nommer { $person } gestionnaire ?
member-make-member = Donner le rôle de membre à { $person } ?
member-now = Maintenant
member-afterwards = Ensuite
member-reader-cannot-vote = Un lecteur ne peut pas voter, même dans les votes déjà ouverts. Les votes qu’il a exprimés restent valables. Vous pourrez lui rendre le droit de vote plus tard.
member-owner-can-also = Un responsable peut aussi changer votre rôle et vous retirer du groupe.
member-your-own-role = Il s’agit de votre propre rôle. Seul un autre responsable ou l’opérateur pourra vous le rendre.
member-take-vote-away = Retirer le droit de vote

## minutes

minutes-voted-others = Ont voté : { $voted }, et d’autres.
minutes-voted = Ont voté : { $voted }.
minutes-through-delegate = Par délégation : { $delegated }.
minutes-minutes = Procès-verbal
minutes-minutes-of-title = Procès-verbal : { $title }
minutes-decisions = Les décisions du { $day }.
minutes-decisions-from = Les décisions du { $first } au { $last }.
minutes-from = Du
minutes-to = Au
minutes-show = Afficher
minutes-print = Imprimer
minutes-page-does-not = Cette page ne remonte pas jusqu’au début de la période.
minutes-show-earlier-decisions = Afficher les décisions antérieures
minutes-nothing-decided-time = Rien n’a été décidé pendant cette période.
minutes-save-files-count = Enregistrer les fichiers pour tout recompter vous-même
minutes-proposed = Proposé par { $author } sous le numéro { $id }.
minutes-closed = Vote clos le { $at }.
minutes-servers-signed-result = Les serveurs ont signé le résultat dans l’entrée d’audit { $entry }, avec l’empreinte { $hash }.
minutes-it-is-at = À consulter à l’adresse { $address }.

## mirror

mirror-mirror = Miroir du site { $cluster }
mirror-pages = Pages
mirror-decisions = Décisions
mirror-about-mirror = À propos de ce miroir
mirror-read-only-copy = Ceci est une copie en lecture seule.
mirror-last-updated = Sa dernière mise à jour date du { $at }.
mirror-not-complete-yet = Elle n’est pas encore complète.
mirror-committee-last-confirmed-history = Le comité de certification a confirmé son historique pour la dernière fois le { $at }.
mirror-round = Tour { $round }.
mirror-not-last-result-proposal = Ce n’est pas le dernier résultat de cette proposition.
mirror-see-last-one = Voir le dernier
mirror-arbiter-decided-votes = L’arbitre a décidé, car le vote n’a pas tranché.
mirror-round-follows = Le tour { $next } suit.
mirror-voting-ended = Le vote sur { $proposal } s’est terminé le { $closed_at }.
mirror-time-appeals-ends = Le délai de recours prend fin le { $until }. Seul le cluster peut vous dire s’il y a un recours.
mirror-count-round = Le décompte du tour { $round }
mirror-count = Le décompte
mirror-nobody-voted-voting = Personne n’a voté, car le vote n’a jamais été ouvert.
mirror-proposal = La proposition
mirror-why = Pourquoi
mirror-proof = Preuve
mirror-committee-certified-result = Le comité de certification a certifié ce résultat.
mirror-mirror-counted-ballots = Ce miroir a recompté les bulletins et a obtenu le même résultat.
mirror-you-need-not = Vous n’avez pas à faire confiance au miroir : { $command } vérifie ces fichiers sur votre propre ordinateur.
mirror-certificate = Le certificat
mirror-all-ballots = Tous les bulletins
mirror-other-results-proposal = Autres résultats de cette proposition
mirror-round-round = Tour { $round }
mirror-copies-public-decisions = Il copie les décisions publiques du site { $cluster }, recompte leurs bulletins et compare son historique à celui d’autres miroirs. Les votes ouverts et les membres ne sont que sur le cluster.
mirror-alarms = Alertes
mirror-alarm = Alerte
mirror-none = Aucune
mirror-decisions-restore-lost = Décisions perdues lors d’une restauration
mirror-lost-certificate = Certificat
mirror-copy = La copie
mirror-neighbours = Voisins
mirror-mirror-knows-no = Ce miroir n’en connaît aucun autre : il ne peut donc pas savoir si le cluster montre ailleurs un historique différent.
mirror-mirror-only-public = Un miroir ne contient que les décisions publiques et certifiées. Les votes ouverts et les membres sont sur le cluster.
mirror-there-nothing-here = Il n’y a rien ici
mirror-closings = Clôtures
mirror-last-sync-failed = Échec de la dernière synchronisation
mirror-cluster = Cluster
mirror-cluster-id = Identifiant du cluster
mirror-incarnation = Incarnation
mirror-audit-entries = Entrées d’audit
mirror-cosigned-checkpoint = Point de contrôle cosigné
mirror-key-cosigner = Clé du cosignataire
mirror-closed = { $id } a été close le { $time } avec le résultat { $outcome }.
mirror-answers-audit-entry = { $entries ->
    [one] Il répond et a { $entries } entrée d’audit.
   *[other] Il répond et a { $entries } entrées d’audit.
  }
mirror-answers-no-checkpoint = Il répond, mais n’a pas de point de contrôle.
mirror-does-not-answer = Il ne répond pas.
mirror-mirror-not-counted = Ce miroir n’a pas encore compté les bulletins.
mirror-mirror-no-room-ballots = Ce miroir n’a pas de place pour les bulletins.
mirror-text-due-erased = Le texte doit être effacé, ou la source de ce miroir l’a retiré.
mirror-mirrors-recount-does = Le décompte refait par ce miroir ne confirme pas le résultat certifié.
mirror-later-result-same = Un résultat plus récent du même tour a remplacé celui-ci.
mirror-cluster-no-longer = Le cluster ne montre plus cette décision à tout le monde.
mirror-text-erased = Le texte a été effacé.
mirror-operator-mirror-removed-text = L’opérateur de ce miroir a retiré le texte.

## notes

notes-cancel = Annuler
notes-send = Envoyer
notes-these-words-deleted = Ce passage a été supprimé.
notes-show-title = Voir dans le titre
notes-show-text = Voir dans le texte
notes-show-options = Voir dans les options
notes-accepted = Acceptée
notes-rejected = Rejetée
notes-title = Dans le titre
notes-options = Dans les options
notes-remove = Retirer :
notes-add = Ajouter :
notes-accept = Accepter
notes-reject = Rejeter
notes-reply = En réponse à { $author }
notes-reply-button = Répondre
notes-delete-everybody = Supprimer pour tout le monde ?
notes-delete = Supprimer
notes-nobody-supports-draft-yet = Personne ne soutient encore le brouillon.
notes-member-supports-members = { $count ->
    [one] { $count } membre soutient le brouillon : { $names }.
   *[other] { $count } membres soutiennent le brouillon, dont { $names }.
  }
notes-supports-support-draft = { $count ->
    [one] { $names } soutient le brouillon.
   *[other] { $names } soutiennent le brouillon.
  }

## outcome

outcome-decided-under-appeal = Décidée, recours en cours
outcome-decided = Décidée
outcome-not-open-yet = Vote à venir
outcome-is-open = Vote ouvert
outcome-approved-under-appeal = Approuvée, recours en cours
outcome-approved = Approuvée
outcome-arbiter = En arbitrage
outcome-stopped-review = Interrompue pour examen
outcome-too-few-voted = Trop peu de votants
outcome-too-few-supporters = Trop peu de soutiens
outcome-no-decision = Pas de décision
outcome-never-opened = Vote jamais ouvert
outcome-under-appeal = { $words }, recours en cours
outcome-funded = { $funded ->
    [one] { $funded } option financée sur { $options }
   *[other] { $funded } options financées sur { $options }
  }
outcome-funded-names = Financement accordé : { $names }.
outcome-nothing-decided = rien n’est décidé
outcome-vote-did-not = le vote n’a pas tranché, c’est donc un arbitre qui décide
outcome-too-many-votes = trop de votes sont douteux, un administrateur du site les examine donc
outcome-time-over-before = le délai a expiré avant l’ouverture du vote
outcome-count-left-out-votes = le décompte a omis des voix
outcome-approved-first = elle avait d’abord été approuvée
outcome-against-equal-tie = autant de pour que de contre : selon ces règles, l’égalité vaut approbation.
outcome-against-equal-tie-does = autant de pour que de contre : l’égalité ne vaut pas approbation.
outcome-no-option-majority-needs = aucune option n’a la majorité requise
outcome-nobody-elected-no = personne n’est élu, car aucune option ne devance « Aucune de ces options »
outcome-until = Jusqu’au { $until }
outcome-opens = Ouverture le { $opens }
outcome-approved-refused = { $favour ->
    [one] { $favour } approbation, { $against } refus.
   *[other] { $favour } approbations, { $against } refus.
  }
outcome-against = { $favour } pour, { $against } contre.
outcome-voted = { $total ->
    [one] { $total } votant.
   *[other] { $total } votants.
  }
outcome-proposed = Proposé par { $author }
outcome-for-of-present = Pour : { $favour } des { $present } présents ; contre : { $against }.

## outcomes

outcomes-no-decision-carried = Aucune décision n’a encore été mise en œuvre.
outcomes-reports-word-those = Les rapports n’engagent que leurs auteurs.
outcomes-if-approved-action = Une action approuvée est dite exécutée si elle s’est terminée sans erreur. Cela ne dit rien de son effet.
outcomes-only-newest-proposal = { $analysed ->
    [one] Seule la proposition la plus récente est prise en compte.
   *[other] Seules les { $analysed } propositions les plus récentes sont prises en compte.
  }
outcomes-worked = Effet obtenu
outcomes-ran = Exécutées
outcomes-failed = Échec
outcomes-no-report = Pas de rapport
outcomes-no-rule = Sans règle
outcomes-category = Par catégorie
outcomes-heading-category = Catégorie
outcomes-author = Par auteur
outcomes-heading-author = Auteur
outcomes-rule = Par règle
outcomes-heading-rule = Règle
parameters-title = Paramètres
parameters-none = Aucun vote n’a fixé de paramètre ici.
parameters-name = Nom
parameters-value = Valeur
parameters-version = Version
parameters-decided = Décidé
parameters-more = Afficher la suite
outcomes-outcomes = Suivi
outcomes-reports-decisions = Les rapports sur les décisions
outcomes-carried-out = Mises en œuvre
outcomes-overdue = En retard
outcomes-overdue-reports = Rapports en retard
outcomes-due = Attendu le { $due }
outcomes-proposed = Proposé par { $author }.
outcomes-nobody-recorded-carried-out = Personne n’a consigné sa mise en œuvre.
outcomes-how-good-forecasts = Fiabilité des prévisions

## page

page-not-accepted = Cela n’a pas été accepté
page-there-nothing-here = Il n’y a ici rien que vous puissiez voir
page-if-link-brought = Si vous avez suivi un lien, ouvrez-le dans le navigateur utilisé pour votre inscription.
page-deleted = Ce contenu a été supprimé
page-cluster-cannot-answer-now = Le cluster ne peut pas répondre pour le moment
page-may-choosing-leader = Il est peut-être en train de choisir un meneur. Rien n’est perdu.
page-too-many-requests = Vous avez envoyé trop de requêtes
page-wait-moment = Patientez un instant.
page-page-cannot-shown = Cette page ne peut pas être affichée
page-you = Pour vous
page-decisions = Décisions
page-members = Membres
page-cluster = Cluster
page-skip-content = Aller au contenu
page-pages = Pages
page-your-keys = Vos clés
page-mail = Courriels
page-you-new-key = Vous avez une nouvelle clé, demandée par { $asked_by }.
page-check-your-devices = Vérifiez vos appareils
page-asked-new-key = { $asked_by } a demandé une nouvelle clé pour vous. Si vous n’en voulez pas, <a>refusez-la</a>.
page-you-offline-node = Vous êtes hors ligne, ou ce nœud ne répond pas.
page-times-utc = Les heures sont en UTC.
page-times-your-time-zone = Les heures sont celles de votre fuseau horaire.
page-served-node = Page servie par le nœud { $node } du site { $cluster }.
page-own-data = Ce nœud ne joint aucun meneur : il ne montre donc que ce qu’il a enregistré.
page-entries-not-sent = Cette page contient des saisies de votre part qui ne sont pas encore envoyées.

## picker

picker-members = Membres
picker-there-nobody-choose = Il n’y a personne à choisir.
picker-nobody-you-can = Aucune des personnes que vous pouvez choisir ne porte ce nom.
member-count = { $count ->
    [one] { $count } membre
   *[other] { $count } membres
  }
picker-these-first-member = { $all ->
    [one] Voici le début d’une liste de { $all } membre. Faites une recherche pour en trouver d’autres.
   *[other] Voici le début d’une liste de { $all } membres. Faites une recherche pour en trouver d’autres.
  }
picker-search = Rechercher
picker-joined = Inscription le { $joined }

## problem

problem-if-browser-may = Si c’est bien ce navigateur, il a peut-être oublié votre clé.
problem-use-your-recovery-code = Utiliser votre code de récupération

## proof

proof-no-other-servers = Ici, aucun autre serveur ne vérifie les résultats.
proof-text-voted-erased = Le texte soumis au vote est effacé : il ne peut donc pas être comparé au résultat.
proof-answers-stay-hidden = Les réponses restent masquées : personne ne peut donc les compter.
proof-about-request-title = Il concerne la demande qui porte ce titre
proof-about-text-shown-here = Il concerne le texte affiché ici
proof-text-page = le texte de cette page
proof-outcome-page = le résultat de cette page
proof-count-page = le décompte de cette page
proof-no-proof = Pas de preuve
proof-result-proven = Ce résultat est prouvé
proof-servers-check-each = Les serveurs qui vérifient chaque décompte l’ont signé
proof-your-computer-counted = { $ballots ->
    [one] Votre ordinateur a recompté { $ballots } bulletin, soit la totalité
   *[other] Votre ordinateur a recompté la totalité des { $ballots } bulletins
  }
proof-names-times-list = Les noms, les heures et la liste des votes sont affichés tels que le serveur les indique.
proof-result-not-proven = Ce résultat n’est pas prouvé
proof-does-not-match = Ceci ne concorde pas : { $why }. Ne vous y fiez pas, et prévenez la personne qui gère { $cluster }.
proof-not-verified = Non vérifié
proof-servers-signed-result = Les serveurs ont signé ce résultat
proof-servers-counting-again = Les serveurs recomptent
proof-result-not-checked = Ce résultat n’est pas vérifié
proof-check-their-signatures = Pour vérifier leurs signatures ici, activez JavaScript. Ou exécutez { $command } et { $other_command }.
proof-your-vote-counted = Votre vote a été compté
proof-your-browser-known = Votre navigateur connaît ces serveurs depuis votre inscription. Il a vérifié leurs signatures, mais n’a pas recompté les voix.
proof-your-browser-checked = Votre navigateur a vérifié les signatures, mais s’est fié à ce site pour l’identité des serveurs.
proof-signed-result-does = Le résultat signé ne correspond pas à ce qu’affiche cette page. Ne vous y fiez pas, et prévenez la personne qui gère { $cluster }.
proof-your-browser-could = Votre navigateur n’a pas pu vérifier les signatures. Rechargez la page, ou utilisez un autre navigateur.
proof-your-browser-does = Votre navigateur ne connaît pas les serveurs qui l’ont signé. Ils ont peut-être été remplacés après une panne. Demandez à la personne qui gère { $cluster } comment le vérifier.
proof-takes-longer-than = C’est plus long que d’habitude. La page continue d’attendre.
proof-save-files-count = Enregistrer les fichiers pour recompter vous-même
proof-check-with-command = Pour les vérifier, enregistrez <a>le document de genèse</a> sous { $file }, puis lancez :

## proposal

proposal-you-cannot-vote-now = Vous ne pouvez pas voter pour le moment
proposal-round-voting-ended = Ce tour de vote est terminé, et il n’y a pas encore de résultat.
proposal-browser-no-key-yours = Ce navigateur n’a aucune de vos clés
proposal-vote-open-page = Pour voter, ouvrez cette page dans le navigateur utilisé pour votre inscription. Les applications de messagerie ont souvent leur propre navigateur : copiez le lien dans le vôtre.
proposal-you-can-read = Vous pouvez lire cette proposition, mais pas voter
proposal-you-reader-group = Vous avez le rôle de lecteur dans ce groupe. Un responsable peut faire de vous un membre votant.
proposal-you-not-among = Vous ne faites pas partie des personnes qui décident ici. Qui s’inscrit après l’ouverture d’un vote participe à partir du vote suivant.
proposal-voting-not-opened-yet = Le vote n’est pas encore ouvert.
proposal-voting-could-not-open = Le vote n’a pas pu s’ouvrir : { $reason }.
proposal-this-is = Il s’agit du { $series }.
proposal-author-chose-who-votes = L’auteur a choisi qui vote sur cette proposition.
proposal-if-you-delegated = Si vous avez délégué votre vote, votez vous-même.
proposal-opens = Ouverture le { $opens }.
proposal-vote-until = Vote ouvert jusqu’au { $until }.
proposal-why = Pourquoi
proposal-options = Options
proposal-your-vote-recorded = Votre vote est enregistré
proposal-final = Il est définitif.
proposal-you-can-change = Vous pouvez le modifier jusqu’à la fin du vote.
proposal-voting-waits-you = <b>On n’attend plus que vous :</b> tous les autres ont voté ou sont représentés.
proposal-change-your-vote = Modifier votre vote
proposal-show-exact-reason = Afficher la raison exacte
proposal-how-decided = Comment la décision est prise
proposal-your-signature-valid = Votre signature ne vaut que pour ce texte et ces règles, exactement tels quels.
proposal-show-them-word-word = Les afficher mot pour mot

## propose

propose-who-decides = Qui décide ?
propose-draft-already-submitted = Ce brouillon a déjà été soumis sous le numéro { $id }.
propose-only-owner-can = Seul le responsable de ce brouillon peut le soumettre, dans le navigateur utilisé pour son inscription.
propose-elect = { $title } : élire { $name }
propose-one-candidate-people = Avec une seule candidature, on vote pour ou contre. Le formulaire a été adapté. Relisez le titre, ou choisissez un autre type de réponse et ajoutez une deuxième option.
propose-your-proposal-cannot = Votre proposition ne peut pas être vérifiée pour le moment. Tout ce que vous avez saisi est encore là : réessayez dans un instant.
propose-amount = Montant ({ $name })
propose-enter-amount-whole = Pour { $name }, saisissez un montant entier supérieur à 0, par exemple 1500.
propose-amount-name-amount = Montant ({ $name }) : { $amount }
propose-run-off = Second tour : { $title }
propose-enter-title = Saisissez un titre.
propose-title-character-characters-shorten = { $found ->
    [one] Le titre compte { $found } caractère. Ramenez-le à { $title_chars_max }.
   *[other] Le titre compte { $found } caractères. Ramenez-le à { $title_chars_max }.
  }
propose-write-time-until = Indiquez le délai du rapport en nombre de jours, par exemple 180.
propose-give-least-two-options = Indiquez au moins deux options.
propose-give-most-options = Indiquez au maximum { $options_max } options.
propose-line-options-repeats = La ligne { $number } des options répète « { $name } ».
propose-only-vote-which = Seul un vote où l’on choisit des options peut exiger une telle majorité.
propose-write-how-many = Indiquez combien d’options chaque votant peut choisir : de 1 à { $options }, le nombre total d’options.
propose-write-how-many-elected = Indiquez le nombre de sièges à pourvoir : de 1 à { $options }, le nombre total d’options.
propose-line-options-no = La ligne { $number } des options, « { $line } », n’a pas de nom. Écrivez-le avant le coût, par exemple « Arbres : 1500 ».
propose-line-options-needs = La ligne { $number } des options, « { $line } », doit se terminer par un coût : un nombre entier supérieur à 0, sans centimes, par exemple « Arbres : 1500 ».
propose-give-short-currency = Indiquez la monnaie en abrégé, par exemple € ou CHF.
propose-enter-budget-whole = Saisissez pour le budget un nombre entier supérieur à 0, par exemple 5000.
propose-some-sums-others = Certaines sommes sont en { $currency } et d’autres en { $other }. N’utilisez qu’une seule monnaie.
propose-line-options-costs = La ligne { $number } des options coûte { $amount }, soit plus que le budget entier.
propose-must-after-voting-opens = { $event } doit se situer après l’ouverture du vote.
propose-must-future = { $event } doit se situer dans le futur.
propose-enter-day-time = Saisissez le jour et l’heure d’ouverture du vote.
propose-time-when-voting-opens = L’ouverture du vote
propose-enter-day-time-when = Saisissez le jour et l’heure de fin du vote.
propose-time-when-voting-ends = La fin du vote
propose-choose-most-members-groups = Choisissez au maximum { $chosen_max } membres ou groupes.
propose-you-chosen-members = Vous avez choisi des membres par leur nom, et aussi d’une autre façon. N’utilisez qu’une seule façon.
propose-vote-between-options = Un vote entre des options est toujours ordinaire. Proposez plutôt un vote pour ou contre.
propose-write-how-many-must = Indiquez combien doivent voter : un nombre de personnes, comme 4, ou une part, comme 50 % ou 2/3.
propose-write-rounds-number = Indiquez le nombre de tours, par exemple 2.
propose-write-share-votes = Indiquez la part des voix requise sous la forme 75 % ou 2/3.
propose-vote-counted-way = Un vote compté de cette façon ne peut pas être secret. Vous pouvez masquer les réponses jusqu’à la fin du vote.
propose-write-how-much = Indiquez combien compte une voix manquante sous la forme 1/10 ou 10 %.
propose-write-how-long = Indiquez combien de temps la majorité requise doit tenir : en jours, comme 7, ou en heures, comme 12h.
propose-voting-must-last = Le vote doit durer plus longtemps que le temps pendant lequel la majorité requise doit tenir.
propose-people-must-see = On doit pouvoir voir si la majorité requise est atteinte : les réponses ne peuvent donc pas être masquées.
propose-write-how-often = Indiquez l’intervalle de répétition du vote par un nombre, par exemple 2.
propose-say-how-often = Indiquez à quel intervalle le vote se répète.
propose-number-votes-must = Le nombre de votes doit être compris entre 2 et { $repeats_max }.
propose-enter-day-time-when-votes = Saisissez le jour et l’heure de fin de la série de votes.
propose-time-when-votes-stop = La fin de la série de votes
propose-give-either-number = Indiquez soit le nombre de votes, soit la date de fin de la série.
propose-vote-repeats-cannot = Un vote qui se répète ne peut pas finir à une date fixe. Choisissez combien de jours il dure.
propose-secret-vote-cannot-repeat = Un vote secret ne peut pas se répéter.
propose-computer = celui de cet ordinateur
propose-present = (actuellement { $needed } sur { $electors })
propose-present-can-vote = Personnes pouvant voter actuellement : { $size }. Saisissez un nombre de 1 à { $size }, ou une part comme 50 %.
propose-too-few-for-secrecy = Trop peu de personnes peuvent voter pour un vote secret : { $size }, et il en faut { $needed }.
propose-write-how-many-must-vote = Indiquez combien doivent voter sous forme de part, par exemple 50 % ou 2/3.
propose-you-can-only = Vous pouvez seulement exiger plus de votants que les règles. Saisissez au moins { $people } (nombre de personnes) ou { $percent } %, ou laissez vide.
propose-you-can-only-ask = Vous pouvez seulement exiger plus de votants que les règles. Saisissez au moins { $percent } %, ou laissez vide.
propose-you-can-only-ask-larger = Vous pouvez seulement exiger une part plus grande que celle des règles, qui demandent { $share }.
propose-vote = Un vote
propose-a-vote-category = Un vote de catégorie { $category }
propose-only-one-round = { $vote } n’a qu’un seul tour. Laissez le nombre de tours vide.
propose-most-round-rounds = { $allowed ->
    [one] { $vote } a au maximum { $allowed } tour.
   *[other] { $vote } a au maximum { $allowed } tours.
  }
propose-lasts-least = { $vote } dure au moins { $least_s }.
propose-round-rounds-lasts-least = { $rounds ->
    [one] { $vote } à { $rounds } tour dure au moins { $least_s }.
   *[other] { $vote } à { $rounds } tours dure au moins { $least_s }.
  }
propose-lasts-most = { $vote } dure au maximum { $voting_period_max_s }.
propose-options = Options
propose-one-option-each-line = Une option par ligne.
propose-write-cost-end = Écrivez le coût à la fin de chaque ligne, par exemple « Arbres : 1500 ».
propose-title = Titre
propose-text = Texte
propose-you-can-use = Vous pouvez utiliser **gras**, *italique*, ## titres, - listes et [mots](https://adresse).
propose-submit-your-draft = Soumettre votre brouillon
propose-choose-other-settings = Choisissez ici les autres paramètres. Pour modifier le titre, le texte ou les options, <a>retournez au brouillon</a>.
propose-amend-motion = Amender la motion
propose-write-whole-motion = Rédigez la motion entière telle qu’elle devrait être. L’assemblée vote d’abord sur cette formulation.
propose-what-do-you = Que voulez-vous faire décider ?
propose-meeting-whose-chair = Cette proposition est destinée à <a>une assemblée</a>, dont la présidence ouvre et clôt le vote.
propose-there-problem = Il y a un problème
propose-you-not-signed = Aucune connexion n’est active. Pour faire une proposition, utilisez le navigateur de votre inscription, ou allez dans <a>Vos clés</a>.
propose-you-can-read = Dans ce groupe, vous pouvez lire, mais pas proposer. Un responsable peut changer votre rôle.
propose-run-off-between = Il s’agit d’un second tour entre les options arrivées en tête dans <a>{ $original }</a>.
propose-copy-without-votes = Il s’agit d’une copie de <a>{ $original }</a>, sans ses votes.
propose-look-over-times-settings = Vérifiez ses dates et ses paramètres.
propose-draft-options-vote = Le brouillon contient des options. Un vote pour ou contre les laisse de côté.
propose-budget = Budget
propose-currency = Monnaie
propose-like-chf-you = Par exemple € ou CHF. Vous pouvez laisser vide.
propose-how-many-elected = Combien de sièges sont à pourvoir ?
propose-leave-empty-single-winner = Laissez vide pour un seul siège.
propose-how-many-can = Combien de choix par votant ?
propose-leave-empty-no-limit = Laissez vide pour ne pas fixer de limite.
propose-raise-shares-spend = Augmenter les parts pour dépenser ce qui reste
propose-what-if-options-tied = Que faire en cas d’égalité ?
propose-if-tie-decides = Si une égalité ne décide rien, vous pouvez organiser un second tour.
propose-add-none-these = Ajouter « Aucune de ces options ». Si ce choix l’emporte, le siège reste vacant.
propose-what-does-need-win = Que faut-il pour l’emporter ?
propose-what-does-option = Que faut-il à une option pour l’emporter ?
propose-if-none-you = Si aucune n’y parvient, vous pouvez organiser un second tour.
propose-large-amount-needs = Un montant élevé demande une majorité plus large. Laissez vide s’il n’y a pas de montant.
propose-who-sees-answers = Qui voit les réponses ?
propose-let-only-some = Réserver la décision à certains membres
propose-choose-members-name = Choisissez des membres par leur nom, ou des groupes. Si vous ne choisissez personne, tout le monde décide.
propose-all-members-kind = Ou tous les membres d’un même type
propose-whole-groups = Ou des groupes entiers
propose-only-people-no-programs = Seulement des personnes, pas de programmes
propose-more-settings = Autres paramètres
propose-when-does-voting-open = Quand le vote s’ouvre-t-il ?
propose-everybody-can-always = Tout le monde peut toujours voir qui a voté.
propose-server-does-not = Ce serveur n’autorise pas les votes secrets. Demandez à son opérateur de les autoriser.
propose-secret-votes-need = Les votes secrets demandent un comité de certification, et ce serveur n’en a pas. Demandez-en un à son opérateur.
propose-what-does-need-pass = Que faut-il pour qu’elle soit approuvée ?
propose-share-votes-needs = Part des voix requise
propose-hint-threshold = Par exemple 80 % ou 4/5. Laissez vide pour la règle habituelle.
propose-how-rankings-counted = Comment compter les classements ?
propose-how-important = Quelle est son importance ?
propose-more-important-decision = Une décision plus importante demande une majorité plus large.
propose-how-many-must-vote = Combien doivent voter ?
propose-like-4-people = Un nombre de personnes, comme 4, ou une part, comme 50 % ou 2/3. Laissez vide pour la règle habituelle.
propose-how-much-does = Combien une voix manquante compte-t-elle contre ?
propose-like-1-10 = Une fraction de voix, par exemple 1/10. Une faible participation demande alors une majorité plus large.
propose-approve-early-once = Approuver plus tôt si la majorité requise tient pendant
propose-like-7-days = Un nombre de jours, par exemple 7. D’ici là, chacun peut modifier son vote.
propose-how-many-rounds-most = Combien de tours au maximum ?
propose-after-round-without = Après un tour sans décision, on vote de nouveau.
propose-repeat-vote = Répéter ce vote
propose-repeat-every = Intervalle
propose-unit = Unité
propose-after-days-weeks = Avec un intervalle en jours, en semaines ou en mois, chaque vote s’ouvre à la même heure (fuseau horaire : { $zone }).
propose-number-votes-all = Nombre total de votes
propose-votes-stop = Ou date de fin de la série
propose-why-do-you-propose = Pourquoi faites-vous cette proposition ?
propose-what-effect-do = Quel effet en attendez-vous ?
propose-like-no-leaks-winter = Par exemple « Aucune fuite cet hiver ».
propose-report-effect-after = Délai du rapport sur l’effet
propose-like-180-days = Un nombre de jours à partir de la fin du vote, par exemple 180.
propose-check-before-you-open = Vérifier avant d’ouvrir
propose-write-others-first = Rédiger d’abord à plusieurs

## questions

questions-nobody-can-comment = Personne ne peut commenter pendant un vote masqué ou secret, car un commentaire pourrait révéler une réponse.
questions-comments-can-added = On ne peut commenter une proposition que pendant son examen ou pendant le vote.
questions-questions-answers = Questions et réponses
questions-proposal-written-draft = Cette proposition a été rédigée dans <a>un brouillon</a>.
questions-read-comment-all-comments = { $count ->
    [one] Lire { $count } commentaire
   *[other] Lire les { $count } commentaires
  }
questions-ask-answer-question = Poser une question ou répondre
questions-read-comments = Lire les commentaires
questions-ask-question = Poser une question
questions-questions-about = Questions sur { $title }
questions-nobody-asked-anything = Personne n’a posé de question.
questions-your-question-answer = Votre question ou réponse
questions-not-signed = Sans signature.
questions-comments-not-part = Les commentaires ne font pas partie de la proposition et ne sont pas soumis au vote. Seuls les membres de votre groupe les voient.

## refusal

refusal-unknown-proposal = cette proposition n’existe pas
refusal-unknown-member = ce membre n’existe pas
refusal-not-in-electorate = vous ne faisiez pas partie des votants à l’ouverture du vote
refusal-voter-removed = vous n’êtes plus membre, vous ne pouvez donc pas voter
refusal-below-awareness-floor = votre niveau de conscience déclaré est trop bas pour ce vote
refusal-voter-suspended = une décision a suspendu vos droits, vous ne pouvez donc pas voter
refusal-voter-not-named = cette proposition désigne ses votants, et vous n’en faites pas partie
refusal-voter-filtered-out = ce vote est réservé à certains groupes ou types de membres, et vous n’en faites pas partie
refusal-voter-not-attested = vous ne pourrez voter qu’une fois votre clé confirmée par le service d’inscription
refusal-voter-joined-later = votre inscription date d’après l’ouverture du vote ; vous pourrez participer aux votes suivants
refusal-voter-not-decider = cette proposition touche tous les espaces, et vous ne faites pas partie des personnes qui en décident
refusal-key-too-new = cette proposition touche tous les espaces, et quelqu’un d’autre vous a donné cette clé il y a moins de sept jours
refusal-key-cannot-replace = vous avez déjà voté dans ce vote secret, et une clé que quelqu’un d’autre vous a donnée pendant le vote ne peut rien y changer
refusal-voter-left-group = vous n’êtes plus dans un groupe auquel cette demande s’adresse
refusal-already-voted = vous avez déjà voté à ce tour
refusal-newer-vote-counts = un vote plus récent de votre part compte déjà ; vérifiez l’horloge de cet appareil, puis votez de nouveau
refusal-voting-not-open = le vote n’est pas encore ouvert
refusal-voting-opens-later = le vote s’ouvre le { $time }
refusal-voting-closed = le vote est terminé
refusal-invalid-choice = cette réponse n’est pas possible dans ce vote
refusal-nothing-chosen = choisissez au moins une option, ou abstenez-vous
refusal-equal-ranks = n’attribuez chaque rang qu’à une seule option
refusal-credits-on-both-sides = ne dépensez vos crédits que pour un seul camp, pour ou contre
refusal-too-many-credits = { $credits ->
    [one] vous avez { $credits } crédit et ne pouvez pas en dépenser { $spent }
   *[other] vous avez { $credits } crédits et ne pouvez pas en dépenser { $spent }
  }
refusal-vote-is-secret = ce vote est secret, et votre bulletin n’était pas chiffré ; rechargez la page
refusal-too-many-replacements = { $max ->
    [one] dans un vote secret, vous pouvez modifier votre vote { $max } fois au maximum
   *[other] dans un vote secret, vous pouvez modifier votre vote { $max } fois au maximum
  }
refusal-no-room-for-reasons = l’espace est plein ; votez avec une justification plus courte, ou demandez plus de place à un opérateur
refusal-ballots-deleted = les bulletins de ce vote ont été supprimés
refusal-signed-other-content = ce que vous avez signé ne correspond plus ; rechargez la page
refusal-wrong-clock = la signature est trop ancienne ou trop récente ; vérifiez l’horloge de cet appareil, puis réessayez
refusal-bad-signature = la signature n’est pas valable
refusal-key-not-yours = cette clé n’est pas l’une des vôtres, ou elle n’est plus valable
refusal-key-in-use = cette clé appartient déjà à un membre
refusal-too-many-keys = { $max ->
    [one] un membre peut avoir au maximum { $max } clé ; révoquez-en une qui ne sert plus
   *[other] un membre peut avoir au maximum { $max } clés ; révoquez-en une qui ne sert plus
  }
refusal-too-many-former-keys = ce membre a eu trop de clés ; demandez de l’aide à un administrateur du site
refusal-unknown-key = ce membre n’a pas cette clé
refusal-last-key = c’est la dernière clé de ce membre, elle ne peut donc pas être révoquée
refusal-key-not-given = vous ne pouvez refuser qu’une clé que quelqu’un d’autre vous a donnée ces sept derniers jours
refusal-key-cannot-refuse = vous ne pouvez refuser une nouvelle clé qu’avec une clé que vous aviez avant
refusal-may-not-change-key = vous n’avez pas le droit de modifier les clés de ce membre
refusal-text-too-long = { $field } : c’est trop long ; la longueur est de { $found }, et la limite de { $max }
refusal-wrong-length = { $field } : la longueur doit être comprise entre 1 et { $max }
refusal-not-one-line = { $field } : écrivez une seule ligne de texte, sans caractères spéciaux
refusal-out-of-range = { $field } : choisissez une valeur entre { $least } et { $most }
refusal-field-required = les règles exigent une valeur pour { $field }
refusal-not-a-name = un nom peut contenir de 1 à 64 caractères (lettres de A à Z sans accents, chiffres et signes . _ : -) et doit commencer par une lettre ou un chiffre
refusal-time-passed = ce moment est déjà passé
refusal-opens-too-late = le vote doit s’ouvrir au plus tard le { $latest }
refusal-deadline-out-of-range = le vote doit se terminer entre le { $earliest } et le { $latest }
refusal-period-out-of-range = le vote doit durer entre { $least_s } et { $most_s }
refusal-too-many-rounds = { $max ->
    [one] ce vote peut avoir au maximum { $max } tour
   *[other] ce vote peut avoir au maximum { $max } tours
  }
refusal-option-count = { $max ->
    [one] un vote entre des options demande de 2 à { $max } option
   *[other] un vote entre des options demande de 2 à { $max } options
  }
refusal-option-twice = une option figure deux fois
refusal-threshold-too-low = la majorité doit dépasser la moitié des voix
refusal-threshold-below-rules = ce type de proposition demande une majorité d’au moins { $least }
refusal-quorum-below-rules = les règles exigent un quorum d’au moins { $least }, et une proposition ne peut que le relever
refusal-method-too-weak = une proposition de cette importance demande le mode de décompte habituel
refusal-options-too-important = un vote entre des options ne peut pas avoir cette importance ; choisissez d’abord l’option par un vote ordinaire, puis votez pour ou contre
refusal-tier-not-met = ce montant demande une majorité plus large ou plus d’approbations que n’en prévoit la proposition
refusal-too-few-voters = { $min ->
    [one] ce vote demande au moins { $min } votant, mais n’en a que { $found }
   *[other] ce vote demande au moins { $min } votants, mais n’en a que { $found }
  }
refusal-too-many-voters = { $max ->
    [one] une proposition peut avoir au maximum { $max } votant
   *[other] une proposition peut avoir au maximum { $max } votants
  }
refusal-elector-not-attested = { $member } ne pourra voter qu’une fois sa clé confirmée par le service d’inscription
refusal-empty-group = il n’y a personne dans le groupe { $group }
refusal-nobody-has-power = aucun des votants n’a de poids dans le vote
refusal-repeats-with-deadline = un vote qui se répète demande une durée plutôt qu’une date de fin
refusal-repeats-without-end = { $max ->
    [one] un vote qui se répète doit avoir lieu de 2 à { $max } fois
   *[other] un vote qui se répète doit avoir lieu de 2 à { $max } fois
  }
refusal-repeats-too-soon = chaque vote doit se terminer avant l’ouverture du suivant
refusal-secret-not-allowed = les votes secrets ne sont pas autorisés ici
refusal-secret-not-ready = le comité de certification ne peut pas tenir de vote secret pour le moment
refusal-secret-method = un vote secret ne peut pas être compté de cette façon
refusal-secret-repeats = un vote qui se répète ne peut pas être secret
refusal-secret-rounds = un vote secret n’a qu’un seul tour
refusal-secret-against-rules = les règles de cet espace ne sont pas compatibles avec un vote secret
refusal-too-many-open = { $max ->
    [one] vous pouvez avoir au maximum { $max } proposition en cours ; attendez qu’elle se termine
   *[other] vous pouvez avoir au maximum { $max } propositions en cours ; attendez que l’une d’elles se termine
  }
refusal-may-not-propose = vous n’avez pas le droit de faire des propositions pour le moment
refusal-not-your-proposal = vous n’avez pas le droit de faire cela avec la proposition de quelqu’un d’autre
refusal-vote-of-electors = ce vote appartient désormais aux votants ; seul un gestionnaire ou un administrateur peut l’annuler
refusal-wrong-status = ce n’est pas possible dans l’état actuel de la proposition ; rechargez la page
refusal-too-early = ce sera possible à partir du { $time }
refusal-too-late = c’était possible jusqu’au { $time }
refusal-not-certified = le comité de certification n’a pas encore confirmé le résultat ; réessayez dans un instant
refusal-already-appealed = vous avez déjà fait un recours contre cette décision
refusal-too-many-appeals = { $max ->
    [one] { $max } votant a déjà fait un recours, et l’examen est en cours
   *[other] { $max } votants ont déjà fait un recours, et l’examen est en cours
  }
refusal-may-not-appeal = seules les personnes qui pouvaient voter sur une proposition peuvent faire un recours contre elle
refusal-may-not-review = seuls les examinateurs et les administrateurs du site peuvent trancher un recours
refusal-delegation-to-self = vous ne pouvez pas vous déléguer votre propre vote
refusal-delegation-circle = votre voix vous reviendrait, ou serait transmise trop de fois ; déléguez à quelqu’un d’autre
refusal-delegation-too-long = { $max ->
    [one] des voix seraient transmises plus de { $max } fois ; déléguez à une personne qui vote elle-même
   *[other] des voix seraient transmises plus de { $max } fois ; déléguez à une personne qui vote elle-même
  }
refusal-member-exists = l’identifiant { $member } est déjà pris
refusal-member-removed = { $member } n’est plus membre
refusal-readers-may-not = ici, vous pouvez seulement lire ; un responsable de l’espace peut vous donner un autre rôle
refusal-may-not-change-members = vous n’avez pas le droit d’ajouter ou de retirer ce membre
refusal-may-not-give-roles = seuls les responsables de l’espace peuvent attribuer des rôles
refusal-may-not-change-groups = seuls les gestionnaires et les responsables de l’espace peuvent modifier les groupes
refusal-group-of-rule = seuls les responsables peuvent modifier le groupe { $group }, car une règle d’approbation le mentionne
refusal-too-many-groups = { $max ->
    [one] un membre peut appartenir à { $max } groupe au maximum
   *[other] un membre peut appartenir à { $max } groupes au maximum
  }
refusal-may-not-rename = seuls le membre lui-même et les responsables de l’espace peuvent modifier ce nom
refusal-space-limit = l’espace a atteint l’une de ses limites ; un opérateur peut la relever
refusal-space-closed = l’espace est fermé, car il va être supprimé
refusal-forbidden = vous n’avez pas le droit de faire cela
refusal-may-not-change-look = seuls les opérateurs et les responsables de l’espace peuvent modifier son apparence
refusal-not-a-colour = cette couleur n’est pas valide
refusal-colour-too-pale = un texte de cette couleur est trop pâle pour être lu ; prenez-en une plus foncée, comme { $colour }
refusal-logo-format = le logo doit être une image PNG, JPEG ou WebP
refusal-logo-animated = le logo ne doit pas être animé
refusal-logo-too-large = le logo est trop grand ; réduisez-le
refusal-draft-not-found = ce contenu n’existe plus, ou vous n’avez pas le droit de le voir
refusal-draft-deleted = ce contenu a été supprimé
refusal-draft-forbidden = vous n’avez pas le droit de faire cette modification
refusal-key-unknown-after-restore = le cluster ne connaît pas cette clé ; une restauration a perdu les clés ajoutées entre { $returned_to } et { $at }
refusal-draft-too-large = { $found ->
    [one] c’est trop long ; cela ferait { $found } octet, et la limite est de { $max }
   *[other] c’est trop long ; cela ferait { $found } octets, et la limite est de { $max }
  }
refusal-draft-full = il n’y a plus de place, car la limite de { $max } est atteinte
refusal-draft-version-unknown = vos dernières modifications ne sont pas encore arrivées ici ; gardez votre texte et réessayez
refusal-draft-submitted = le brouillon est devenu une proposition et ne peut plus être modifié
refusal-too-many-drafts = { $max ->
    [one] vous pouvez être responsable de { $max } brouillon au maximum ; soumettez-en ou supprimez-en un
   *[other] vous pouvez être responsable de { $max } brouillons au maximum ; soumettez-en ou supprimez-en un
  }
refusal-may-not-write = ici, vous pouvez lire, mais pas écrire
refusal-comments-paused = personne ne peut commenter pendant un vote masqué ou secret
refusal-comments-closed = cette proposition n’accepte pas de commentaires pour le moment
refusal-search-empty = il n’y a aucun mot à rechercher
refusal-search-too-long = la recherche est trop longue ; utilisez moins de mots
refusal-meeting-may-not-take-part = seuls les membres qui ont le droit de vote peuvent participer à une assemblée
refusal-meeting-may-not-call = seuls les gestionnaires et les responsables peuvent convoquer une assemblée
refusal-meeting-may-not-preside = seules la présidence et la vice-présidence peuvent le faire
refusal-meeting-may-not-keep-minutes = seuls la présidence, la vice-présidence et le secrétariat peuvent rédiger ou signer le procès-verbal
refusal-meeting-unknown = cette assemblée n’existe pas dans votre espace
refusal-meeting-no-rules = les membres n’ont pas encore adopté de règles pour les assemblées
refusal-meeting-rules-changed = les membres ont modifié les règles depuis que cette assemblée a été planifiée ; planifiez-la de nouveau
refusal-meeting-rules-not-alone = les règles des assemblées doivent être le seul contenu de leur proposition
refusal-meeting-planned = cette assemblée est déjà planifiée
refusal-meeting-length = une assemblée doit se terminer après son début, dans les 24 heures
refusal-meeting-too-far-ahead = une assemblée peut être planifiée un an à l’avance au maximum
refusal-meeting-same-officer = la présidence, la vice-présidence et le secrétariat doivent revenir à des membres différents
refusal-meeting-no-voter = { $member } n’est pas un membre ayant le droit de vote
refusal-meeting-short-notice = { $days ->
    [one] les règles exigent un délai de convocation de { $days } jour, l’assemblée peut donc commencer au plus tôt le { $earliest }
   *[other] les règles exigent un délai de convocation de { $days } jours, l’assemblée peut donc commencer au plus tôt le { $earliest }
  }
refusal-meeting-noticed = cette assemblée a déjà été convoquée
refusal-meeting-not-noticed = personne n’a convoqué cette assemblée
refusal-meeting-not-an-item = l’ordre du jour ne peut contenir que des propositions destinées à cette assemblée et dont le vote n’a pas été ouvert
refusal-meeting-over = l’assemblée est terminée
refusal-meeting-not-over = l’assemblée n’est pas encore terminée ; il faut d’abord la clore
refusal-meeting-full = l’assemblée ne peut pas en contenir davantage, car la limite de { $max } est atteinte
refusal-meeting-no-proxies = les règles des assemblées n’admettent pas les procurations
refusal-meeting-own-proxy = vous ne pouvez pas vous donner procuration à vous-même
refusal-meeting-holds-proxy = vous détenez une procuration et ne pouvez pas la transmettre ; rendez-la d’abord
refusal-meeting-gave-proxy = vous avez donné une procuration et ne pouvez pas en détenir ; retirez d’abord la vôtre
refusal-meeting-no-proxy = { $member } ne vous a pas donné procuration pour cette assemblée
refusal-meeting-too-many-proxies = { $max ->
    [one] selon les règles, un membre peut détenir au maximum { $max } procuration
   *[other] selon les règles, un membre peut détenir au maximum { $max } procurations
  }
refusal-meeting-unfit-setting = un vote en assemblée ne peut pas avoir ce paramètre : { $setting }
refusal-meeting-deadline = la fin du vote doit être fixée à l’heure limite de l’assemblée, le { $time }
refusal-meeting-same-text = { $proposal } a le même texte ou en est une copie, et une assemblée ne vote qu’une fois sur un même texte
refusal-meeting-foreign-proposal = { $proposal } n’est pas une proposition destinée à cette assemblée
refusal-meeting-not-on-agenda = les règles n’autorisent que les votes annoncés dans la convocation
refusal-meeting-chair-opens = seule la présidence ou la vice-présidence peut ouvrir un vote en assemblée
refusal-meeting-chair-cancels = seule la présidence ou la vice-présidence peut annuler un vote en assemblée
refusal-meeting-vote-running = { $proposal } n’a pas encore de résultat
refusal-meeting-no-quorum = { $found ->
    [one] { $found } membre est présent ou représenté, et le quorum est de { $needed }
   *[other] { $found } membres sont présents ou représentés, et le quorum est de { $needed }
  }
refusal-meeting-no-time-left = ce vote doit durer { $period_s }, et l’assemblée se termine avant
refusal-meeting-unsigned = l’assemblée a été planifiée avant la création du comité de certification, qui ne peut pas la vérifier ; planifiez-la de nouveau
refusal-meeting-round-not-open = ce tour de vote n’est pas ouvert
refusal-meeting-last-call-begun = le dernier appel a commencé et ne peut être ni répété ni retiré
refusal-meeting-visible-answers = tout le monde voit le décompte de ce vote, il se termine donc quand tous les présents ont voté
refusal-meeting-needs-reason = quelqu’un a voté, il faut donc une raison pour le procès-verbal
refusal-meeting-not-amendable = { $proposal } ne peut pas être amendée, car ce n’est pas une motion pour ou contre dont le vote est encore à venir
refusal-meeting-other-settings = cette proposition doit avoir le mode de vote, le quorum et les paramètres de { $proposal }
refusal-meeting-amendment-not-passed = { $proposal } n’a pas été approuvée comme amendement à cette motion
refusal-meeting-other-wording = cette proposition doit avoir exactement la formulation de { $proposal }
refusal-meeting-amended = { $proposal } amende cette motion ; votez d’abord sur l’amendement, puis soumettez la motion amendée s’il est approuvé
refusal-meeting-other-candidates = cette proposition doit avoir les textes de { $proposal }, et seulement des candidatures qui y restent
refusal-meeting-unsigned-copy = la présidence doit signer cette proposition
refusal-meeting-no-tie = { $proposal } ne s’est pas terminée sur une égalité non départagée
refusal-meeting-lot-options = le tirage au sort doit désigner { $count } des options à égalité
refusal-meeting-lot-recorded = le tirage au sort de ce vote a déjà été consigné
refusal-meeting-lot-witness = un autre membre présent doit confirmer le même tirage au sort
refusal-meeting-minutes-signed = le procès-verbal est signé et ne peut plus être modifié
refusal-meeting-other-draft = ce n’est pas le brouillon le plus récent du procès-verbal ; relisez-le
refusal-meeting-misplaced-entry = cette entrée n’a pas sa place à cet endroit du registre de l’assemblée
refusal-meeting-only-wording = cet amendement n’a décidé que de la formulation de { $proposal }, il n’y a donc rien à mettre en œuvre
refusal-busy = il y a trop de requêtes ; patientez un instant, puis réessayez
refusal-no-leader = le cluster ne peut pas répondre pour le moment ; réessayez dans un instant
refusal-outcome-unknown = il n’est pas certain que l’envoi soit arrivé ; refaites-le, car rien n’est pris en compte deux fois
refusal-ballot-held = votre vote n’est pas encore enregistré, mais il peut encore compter ; renvoyez-le pour le savoir
refusal-field-title = titre
refusal-field-description = description
refusal-field-reason = justification
refusal-field-name = nom
refusal-field-report = rapport
refusal-field-agenda = ordre du jour
refusal-meeting-overtaken = l’amendement { $proposal } a déjà modifié la formulation. Soumettez à nouveau la motion, puis reportez cet amendement sur la nouvelle formulation
refusal-meeting-count-seen = le vote { $proposal } a été annulé alors que le décompte était visible : cette assemblée ne peut donc pas le refaire

## registrar

registrar-request-requests-pending = { $max ->
    [one] { $max } demande est déjà en attente ; réessayez quand un opérateur l’aura traitée
   *[other] { $max } demandes sont déjà en attente ; réessayez quand un opérateur en aura traité
  }
registrar-operator-refused-your = un opérateur a refusé votre demande ; demandez-lui pourquoi, ou identifiez-vous si ce service d’inscription le permet
registrar-invitation-incomplete-changed = l’invitation est incomplète, a été modifiée ou vient d’un autre service d’inscription : copiez le lien entier
registrar-invitation-another-cluster = l’invitation est destinée à un autre cluster
registrar-invitation-expired-ask = l’invitation a expiré ; demandez-en une autre
registrar-invitation-another-key = l’invitation est destinée à une autre clé
registrar-registration-damaged-not = l’inscription est endommagée, ou n’est pas signée avec la clé du nouvel agent
registrar-registration-does-not = l’inscription ne correspond pas à l’invitation
registrar-file-larger-than-mb = le fichier dépasse { $size } Mo
registrar-another-list-being = une autre liste est en cours de lecture ; réessayez dans un instant
registrar-file-did-not = le fichier n’est pas arrivé dans le délai de { $seconds } s
registrar-nobody-invited-correct = personne n’a été invité ; corrigez d’abord les lignes douteuses
registrar-space-room-more = { $free ->
    [one] l’espace peut encore accueillir { $free } personne, et non { $new } ; révoquez les invitations inutiles, ou contactez l’opérateur
   *[other] l’espace peut encore accueillir { $free } personnes, et non { $new } ; révoquez les invitations inutiles, ou contactez l’opérateur
  }
registrar-column = Colonne « { $heading } » : { $meaning }.
registrar-file = Le fichier est { $format }.
registrar-problem-in-line = Ligne { $line } : { $reason }
registrar-only-owners-can = seuls les responsables peuvent attribuer des poids et demander des clés de remplacement
registrar-nobody-id-invited = personne n’a été invité dans votre espace avec cet identifiant
registrar-only-owners-managers = seuls les responsables et les gestionnaires s’occupent des invitations
registrar-only-operator-invites = seul l’opérateur invite dans l’espace `default`
registrar-only-operator-can = seul l’opérateur peut créer ou remplacer une invitation qui attribue un rôle
registrar-person-joined-already = cette personne est déjà inscrite
registrar-only-whoever-made = seule la personne qui a créé cette invitation peut la renouveler
registrar-invitation-already-been-used = l’invitation a déjà été utilisée
registrar-only-operator-can-revoke = seul l’opérateur peut révoquer ce lien
registrar-member-key-keys = { $max ->
    [one] ce membre a déjà { $max } clé ; demandez à l’opérateur de révoquer celles qui sont perdues
   *[other] ce membre a déjà { $max } clés ; demandez à l’opérateur de révoquer celles qui sont perdues
  }
registrar-newer-invitation-replaced = une invitation plus récente a remplacé celle-ci ; utilisez le dernier lien
registrar-invitation-revoked-ask = l’invitation a été révoquée ; demandez-en une autre
registrar-space-invitation-does = l’espace de cette invitation n’existe plus
registrar-link-incomplete-changed = le lien est incomplet ou a été modifié : copiez le lien entier
registrar-link-expired-create = le lien a expiré ; créez-en un autre
registrar-link-another-site = le lien est destiné à un autre site
registrar-key-neither-works = cette clé ne fonctionne pas et n’est pas en attente ; demandez un autre lien
registrar-key-refused-link = cette clé a été refusée, ou son lien a été révoqué ; il vous faut un nouveau lien
registrar-you-key-keys = { $max ->
    [one] vous avez déjà { $max } clé ; révoquez-la d’abord
   *[other] vous avez déjà { $max } clés ; révoquez-en d’abord une
  }
registrar-member-removed = le membre a été retiré
registrar-column-name = nom
registrar-column-first-name = prénom
registrar-column-middle-name = deuxième prénom
registrar-column-last-name = nom de famille
registrar-column-mail = adresse de courriel
registrar-column-id = identifiant
registrar-column-weight = poids du vote
registrar-column-other = non utilisée
registrar-list-is-markup = c’est une page web ou du XML, pas un tableau ; exportez la liste en CSV ou en .xlsx
registrar-list-is-json = c’est du JSON, pas un tableau ; exportez la liste en CSV ou en .xlsx
registrar-list-is-vcard = c’est un carnet d’adresses (vCard), pas un tableau ; exportez la liste en CSV ou en .xlsx
registrar-list-names-nobody = la liste ne contient personne
registrar-list-more-than = { $max ->
    [one] la liste a plus de { $max } ligne ; divisez-la
   *[other] la liste a plus de { $max } lignes ; divisez-la
  }
registrar-line-list-more = { $max ->
    [one] ligne { $line } : la liste a plus de { $max } colonne
   *[other] ligne { $line } : la liste a plus de { $max } colonnes
  }
registrar-line-not-clear = ligne { $line } : on ne sait pas quelle colonne contient les noms ; donnez-lui l’en-tête « Name », ou utilisez deux colonnes « First name » et « Last name »
registrar-sheet-no-heading = la feuille « { $sheet } » n’a pas d’en-tête comme « Name » ; ajoutez-en un, ou placez la feuille des membres en premier
registrar-line-two-columns = ligne { $line } : deux colonnes ont un en-tête comme « { $heading } » ; renommez ou retirez l’une des deux
registrar-kind-file-cannot = ce type de fichier ne peut pas être lu ; enregistrez la liste en CSV ou en .xlsx
registrar-file-larger-than = le fichier dépasse { $size } Mo ; divisez-le
registrar-row-longer-than = la ligne dépasse { $size } Mo ; supprimez des colonnes
registrar-workbook-too-large = le classeur est trop volumineux une fois décompressé ; enregistrez la feuille dans un CSV de { $size } Mo au maximum
registrar-workbook-damaged-open = le classeur est endommagé ; ouvrez-le et enregistrez-le de nouveau
registrar-choose-encoding = le texte n’est pas valide en { $encoding } ; choisissez son encodage, par exemple windows-1252, enregistrez-le dans Excel en « CSV UTF-8 », ou envoyez le classeur (.xlsx) lui-même
registrar-quotation-mark-missing = il manque un guillemet
registrar-fault-in-line = ligne { $line } : { $reason }
registrar-name-missing = il manque le nom
registrar-looks-like-title = « { $cell } » ressemble à un titre, à un total ou à une note ; retirez la ligne, ou ajoutez une adresse de courriel ou un identifiant s’il s’agit d’un membre
registrar-looks-like-title-heading = « { $cell } » ressemble à un titre ou à un en-tête ; retirez la ligne, ou donnez à la liste l’en-tête « Name »
registrar-not-single-name = « { $cell } » n’est pas le nom d’une seule personne ; vérifiez que la ligne correspond aux en-têtes
registrar-several-names = « { $cell } » semble désigner plusieurs personnes ; mettez chacune sur sa propre ligne, ou écrivez le nom sans virgules
registrar-not-an-address = « { $cell } » n’est pas une adresse de courriel ; corrigez-la, ou omettez-la
registrar-name-damaged-letters = le nom « { $name } » contient des lettres endommagées ; corrigez-le, ou enregistrez la liste en .xlsx
registrar-name-longer-than = { $max ->
    [one] le nom dépasse { $max } caractère
   *[other] le nom dépasse { $max } caractères
  }
registrar-cell-too-long = une cellule est trop longue pour un nom, une adresse de courriel, un identifiant ou un poids
registrar-row-more-cells = la ligne a plus de cellules qu’il n’y a d’en-têtes ; mettez entre guillemets droits tout texte qui contient le séparateur
registrar-mail-address-wrong = l’adresse de courriel est dans la mauvaise colonne ; vérifiez que la ligne correspond aux en-têtes
registrar-row-above-headings = la ligne est au-dessus des en-têtes ; placez-la en dessous, ou retirez-la
registrar-not-valid-id = « { $cell } » n’est pas un identifiant valide ; utilisez les lettres de A à Z sans accents, des chiffres, des points et des traits d’union, ou laissez la cellule vide
registrar-weight-not-whole = le poids « { $cell } » n’est pas un nombre entier de 1 à { $max }, sans point ni virgule
registrar-only-owner-can = seul un responsable peut attribuer un poids autre que 1
registrar-line-same-id = la ligne { $line } a le même identifiant
registrar-line-seems-same = la ligne { $line } semble désigner la même personne ; s’il s’agit de deux personnes, complétez l’un des noms pour les distinguer
registrar-id-belongs-correct = l’identifiant appartient à « { $name } » ; corrigez l’identifiant ou le nom
registrar-may-who-invited = c’est peut-être « { $name } », qui a déjà reçu une invitation ; si oui, retirez la ligne ou mettez { $id } dans une colonne « id » ; sinon, indiquez les deux personnes, avec des noms qui les distinguent
registrar-list-does-not = La liste ne modifie pas le poids des personnes déjà inscrites.
registrar-new-people-get = Les nouvelles personnes reçoivent des identifiants générés, et non ceux de la liste.
registrar-check-line-name = Vérifiez que la ligne { $line } contient le nom « { $name } ».
registrar-list-no-headings = La liste n’a pas d’en-têtes : sa première ligne est donc lue comme une personne.
registrar-two-rows-read-headings = Deux lignes ont été lues comme des en-têtes : { $lines }.
registrar-titles-repeated-headings-skipped = Les titres et les en-têtes répétés ont été ignorés : { $lines }.
registrar-first-last-name-missing = Il manque le prénom ou le nom de famille : { $lines }.
registrar-mail-address-missing = L’adresse de courriel manque ou n’est pas valide : { $lines }.
registrar-weight-missing-taken = Le poids manque et est fixé à 1 : { $lines }.
registrar-rows-same-name = Les lignes qui portent le même nom sont traitées comme des personnes différentes : { $lines }.
registrar-everybody-gets-one = Chaque personne reçoit une voix. Pour pondérer les voix selon « { $heading } », renommez cette colonne en « Weight ».
registrar-addresses-under-not = Les adresses de la colonne « { $heading } » ne sont pas utilisées. Si ce sont celles des membres, renommez cette colonne en « Email ».
registrar-sheet-name = « { $name } »
registrar-only-sheet-read-not = Seule la feuille « { $name } » a été lue, et non { $later }.
registrar-workbook-hidden-filtered = Le classeur contient des lignes masquées ou filtrées. Elles sont lues comme les autres.
registrar-format-workbook = un classeur Excel, feuille « { $name } »
registrar-format-names = une liste d’un nom par ligne, en { $encoding }
registrar-format-commas = un tableau séparé par des virgules, en { $encoding }
registrar-format-semicolons = un tableau séparé par des points-virgules, en { $encoding }
registrar-format-tabs = un tableau séparé par des tabulations, en { $encoding }
registrar-format-other = un tableau avec { $sign } entre les cellules, en { $encoding }
registrar-more-lines = { $count ->
    [one] { $count } autre
   *[other] { $count } autres
  }
registrar-lines = { $count ->
    [one] ligne { $lines }
   *[other] lignes { $lines }
  }
registrar-login-took-too = cette identification a pris trop de temps, est déjà terminée ou a commencé dans un autre navigateur
registrar-too-many-people = trop de personnes s’identifient en ce moment ; réessayez dans quelques minutes
registrar-login-provider-cannot-used = le fournisseur d’identité ne peut pas être utilisé : { $reason }
registrar-login-provider-says = le fournisseur d’identité indique : { $reason }
registrar-person-without-name = une personne sans nom
registrar-not-admitted-address = vous utilisez le compte { $account }, mais l’inscription est réservée à { $who }, avec une adresse de courriel vérifiée
registrar-not-admitted-organisation = vous utilisez le compte { $account }, mais l’inscription est réservée aux personnes d’une autre organisation
registrar-not-admitted-group = vous utilisez le compte { $account }, mais l’inscription est réservée aux membres de { $groups }
registrar-log-in = S’identifier
registrar-title = Participer
registrar-back-start = Retour au début
registrar-there-no-such-page = Cette page n’existe pas.
registrar-log-another-account = Utiliser un autre compte
registrar-address-gets-no = Cette adresse ne recevra plus d’invitation ni de demande de confirmation, sauf si vous l’autorisez.
registrar-allow-mail-again = Réautoriser les courriels
registrar-you-will-get = Vous ne recevrez plus de courriels sur les votes, ni d’avertissement si quelqu’un demande une clé en votre nom. Vous pourrez toujours voter.
registrar-unsubscribe = Se désabonner
registrar-stop-these-mails = Ne plus recevoir ces courriels ?
registrar-form-too-large = le formulaire est trop volumineux, ou n’est pas arrivé à temps
registrar-you-unsubscribed = Votre désabonnement est enregistré
registrar-get-mail-about = Pour recevoir les courriels sur les votes, <a>saisissez votre adresse</a> de nouveau.
registrar-mail-allowed-again = Les courriels sont de nouveau autorisés
registrar-invitation-already-been = l’invitation a déjà été utilisée ; demandez-en une autre, ou identifiez-vous de nouveau
registrar-take-part-log = Pour participer, identifiez-vous :
registrar-if-you-invitation = Si vous avez une invitation, ouvrez son lien. Pour en demander une à un opérateur, exécutez ceci sur la machine où vous voulez conserver votre clé :
registrar-registrar-no-login = Ce service d’inscription ne permet pas de s’identifier. Demandez une invitation à un opérateur.
registrar-you-took-part = Vous participiez sous l’identifiant { $id }, qui a été retiré. Seul un opérateur peut vous inviter de nouveau.
registrar-you-invited = Voici votre invitation, { $name }.
registrar-you-take-part = Vous participez déjà, sous l’identifiant { $id }. Vous pouvez ajouter une clé pour un autre appareil, ou pour remplacer une clé perdue. Révoquez une clé perdue sur la page « Vos clés ».
registrar-join-browser = S’inscrire dans ce navigateur
registrar-run-within-hour = Ou exécutez ceci dans l’heure sur la machine où vous voulez conserver la clé :
registrar-there-no-request = il n’y a pas de demande d’inscription avec cette clé
registrar-other-people-being = d’autres invitations à votre espace sont en cours ; réessayez dans un instant
registrar-mail-not-turned = les courriels ne sont pas activés pour votre groupe
registrar-you-can-enter = { $max ->
    [one] vous pouvez saisir au maximum { $max } adresse par jour ; réessayez demain
   *[other] vous pouvez saisir au maximum { $max } adresses par jour ; réessayez demain
  }
registrar-your-group-sent = votre groupe a atteint sa limite de courriels du jour ; réessayez demain
registrar-open-link-browser = ouvrez ce lien dans le navigateur utilisé pour votre inscription
registrar-request-sent-before = cette demande a déjà été envoyée
registrar-you-sent-too = vous avez envoyé trop de demandes ; réessayez dans quelques minutes
registrar-requests-signature-invalid = la signature de la demande n’est pas valable
registrar-request-expired-check = la demande a expiré ; vérifiez la date et l’heure de votre appareil
registrar-request-another-cluster = la demande est destinée à un autre cluster
registrar-request-signed-but = la demande a été signée pour { $signed }, mais vous êtes sur { $url }
registrar-key-signed-revoked = la clé qui a signé ceci a été révoquée
registrar-not-mail-address = ce n’est pas une adresse de courriel ; écrivez-la sous la forme anne@example.org, en lettres latines sans accents

## report

report-report = Rapport : { $title }
report-report-effect = Rapport sur l’effet de la décision
report-expected = Effet attendu :
report-you-cannot-report = Vous ne pouvez pas faire de rapport pour le moment. L’auteur peut en faire un seul, quand la décision est définitive.
report-carried-out = A-t-elle été mise en œuvre ?
report-you-can-report = Vous pourrez faire un rapport une fois la décision mise en œuvre. Si elle ne l’est pas encore, revenez plus tard.
report-it-was-carried-out = Elle a été mise en œuvre
report-did-intended-effect = A-t-elle eu l’effet voulu ?
report-yes = Oui
report-no = Non
report-what-happened = Que s’est-il passé ?
report-everybody-who-can = Toute personne qui voit la décision peut lire ce texte, y compris à côté de propositions semblables. Vous ne pourrez plus le modifier.
report-button = Envoyer le rapport

## result

result-signed-two-ballots = a signé deux bulletins différents sous le même numéro
result-completely-sure-but = affiche une certitude totale, mais ne donne presque aucune justification
result-gives-hardly-any-reason = ne donne presque aucune justification
result-reputation-below-policys-threshold = a une réputation inférieure au seuil prévu par les règles
result-analyser-finds-ballot-suspicious = un outil d’analyse juge le bulletin suspect
result-there-evidence-against-ballot = des indices mettent le bulletin en cause
share-half = la moitié
share-two-thirds = deux tiers
share-three-quarters = trois quarts
share-four-fifths = quatre cinquièmes
share-more-than = plus de { $share }
language-percent = { $number } %
result-everybody-who-may = toutes les personnes qui ont le droit de vote doivent voter pour
result-approved-approvals-needed = approbations reçues : { $approved } ; approbations requises : { $needed }
result-needed = il faut { $share }
result-present-voted = { $favour } voix pour sur { $all } présents ; { $needed }
result-votes-needed = { $votes ->
    [one] { $votes } voix est nécessaire
   *[other] { $votes } voix sont nécessaires
  }
result-approved-by-arbiter = Le vote n’a pas tranché, et l’arbitre a approuvé la proposition.
result-is-needed-share = il faut { $share }
result-nobody-voted-against = personne n’a voté pour ni contre ; { $needed }
result-voted-abstentions-left-out = { $favour } voix pour sur { $all } (hors abstentions) ; { $needed }
result-voted = { $favour } voix pour sur { $all } ; { $needed }
result-votes-voting-power = les voix pour représentent { $share } des voix pondérées (hors abstentions) ; { $needed }
result-the-votes-for-it-have-of-the = les voix pour représentent { $share } des voix pondérées ; { $needed }
result-turnout-even-all = avec cette participation, même la totalité des voix ne suffit pas
result-turnout-more-than-needed = avec cette participation, il faut plus de { $share }
result-turnout-needed = avec cette participation, il faut { $share }
result-of-voted-voted-electors = { $voted ->
    [one] { $voted } sur { $electors } a voté.
   *[other] { $voted } sur { $electors } ont voté.
  }
result-voted-proxy = { $voted ->
    [one] { $voted } sur { $electors } a voté (dont { $proxies } par procuration).
   *[other] { $voted } sur { $electors } ont voté (dont { $proxies } par procuration).
  }
result-voted-through-delegate = { $voted ->
    [one] { $voted } sur { $electors } a voté (dont { $delegated } par délégation).
   *[other] { $voted } sur { $electors } ont voté (dont { $delegated } par délégation).
  }
result-quorum-not-reached = Le quorum de { $needed } n’est pas atteint.
result-quorum-not-reached-because = Le quorum de { $needed } n’est pas atteint, car les abstentions ne comptent pas.
result-meeting-had-quorum = L’assemblée avait atteint son quorum.
result-quorum-reached-only = { $abstained ->
    [one] Le quorum de { $needed } n’est atteint que grâce à { $abstained } abstention.
   *[other] Le quorum de { $needed } n’est atteint que grâce aux { $abstained } abstentions.
  }
result-quorum-reached = Le quorum de { $needed } est atteint.
result-removed-suspended-before = { $departed ->
    [one] { $departed } membre sur { $electors } a été retiré ou suspendu avant de voter, ce qui n’abaisse pas le quorum.
   *[other] { $departed } membres sur { $electors } ont été retirés ou suspendus avant de voter, ce qui n’abaisse pas le quorum.
  }
result-unable-vote-which = { $departed ->
    [one] { $departed } membre sur { $electors } n’a pas pu voter, ce qui n’abaisse pas le quorum.
   *[other] { $departed } membres sur { $electors } n’ont pas pu voter, ce qui n’abaisse pas le quorum.
  }
result-voting-did-not = Le vote n’a pas attendu les personnes passées au rôle de lecteur : { $readers }.
result-quorum-stays = son quorum reste de { $needed } sur { $electors }
result-all-must-vote = tous doivent voter ({ $electors } en tout), le quorum ne peut donc plus être atteint
result-hidden-until-voting-ended = masquées jusqu’à la fin du vote
result-hidden-good-because = masquées définitivement, car le vote a été annulé
result-hidden-until-result = masquées jusqu’à ce que le résultat soit certifié et qu’aucun autre tour ne suive
result-round-earlier-ballots = c’est le tour { $round } : les bulletins précédents ne comptent pas, et tout le monde vote de nouveau
result-vote-cancelled-count = Le vote a été annulé : ce décompte ne décide donc rien.
result-too-few-supporters = La proposition a trop peu de soutiens : { $supporters } sur les { $needed } nécessaires.
result-supporters-outnumbered = La proposition est rejetée, car elle a moins de soutiens ({ $supporters }) que d’opposants ({ $opponents }).
result-supporters-tied = La proposition est rejetée, car elle a autant d’opposants que de soutiens ({ $supporters }).
result-target-overruled = Plus de la moitié des votants sont pour : la voix du membre concerné ne compte donc pas.
result-count-lacks-supporters = Trop peu de personnes soutiennent une option : ce décompte ne décide donc rien.
result-too-few-voted = Il y a eu trop peu de votants : ce décompte ne décide donc rien.
result-vote-halted-count = Le vote a été interrompu : ce décompte ne décide donc rien.
result-answers = Les réponses sont { $hidden }.
result-not-decrypted-too = Non déchiffré, car il y a eu trop peu de votants.
result-ballots-key-somebody = Bulletins signés avec une clé qu’un tiers a ajoutée pour le votant pendant le vote : { $ballots }, dont { $replacing } en remplacement d’un bulletin antérieur.
result-abstained = { $members ->
    [one] { $members } abstention
   *[other] { $members } abstentions
  }
result-for = { $members } pour
result-against = { $members } contre
result-for-members-option = { $members } pour { $option }
result-member-members = { $members ->
    [one] sur { $members } membre
   *[other] sur { $members } membres
  }
result-answer-hidden = La réponse est masquée.
result-propose-run-off = Proposer un second tour
result-save-count-spreadsheet = Enregistrer le décompte pour un tableur
result-closed = Vote clos le { $at }.
result-why = Pourquoi
result-your-vote = Votre vote
result-voted-you = { $delegate } a voté en votre nom : { $answer }
result-is-final = Ce résultat est définitif.
result-not-final-until = Ce résultat ne sera pas définitif avant le { $until }.
result-not-final-yet = Ce résultat n’est pas encore définitif.
result-print-result = Imprimer ce résultat

## rules

rules-decided-method = La décision suit la méthode { $method }.
rules-one-person-people-approve = { $needed ->
    [one] { $needed } personne doit approuver.
   *[other] { $needed } personnes doivent approuver.
  }
rules-each-voter-can = Chaque votant peut faire { $limit } choix au maximum.
rules-if-money-left = S’il reste de l’argent, toutes les parts sont augmentées jusqu’à ce que plus rien ne tienne dans le budget.
rules-least-person-people = { $quorum ->
    [one] Au moins { $quorum } personne doit voter.
   *[other] Au moins { $quorum } personnes doivent voter.
  }
rules-most-trusted-members = La majorité des membres de confiance doit aussi être pour.
rules-if-there-no = { $rounds ->
    [one] Faute de décision, tout le monde vote de nouveau, dans la limite de { $rounds } tour.
   *[other] Faute de décision, tout le monde vote de nouveau, dans la limite de { $rounds } tours.
  }
rules-passes-if-votes-against = La proposition est approuvée si les voix « pour » représentent { $share } des voix « pour » et « contre ».
rules-passes-if-all-votes = La proposition est approuvée si les voix « pour » représentent { $share } de toutes les voix, abstentions comprises.
rules-passes-if-present = La proposition est approuvée si elle réunit { $share } de tous les présents et représentés.
rules-who-is-present = Cela inclut toutes les personnes qui étaient là à l’ouverture du vote, même si elles s’abstiennent ou ne votent pas, et toutes les autres qui votent.
rules-lead-needed = Il lui faut aussi plus de voix pour que de voix contre.
rules-lead-enough = Il suffit aussi de plus de voix pour que de voix contre.
rules-lead-enough-from-round = À partir du tour { $round }, il suffit aussi de plus de voix pour que de voix contre.
rules-power-by-record = Le vote de ceux qui ont eu raison plus souvent compte davantage.
rules-quorum-without-abstentions = Les abstentions ne comptent pas pour ce quorum.
rules-short-unless-settled = Le vote est court : il faut donc aussi { $supporters } soutiens, sauf si les voix manquantes ne peuvent pas changer le résultat.
rules-short-unless-everybody = Le vote est court : il faut donc aussi { $supporters } soutiens, sauf si tout le monde vote.
rules-supporters-vote-themselves = Seules les personnes qui votent elles-mêmes comptent comme soutiens.
rules-opponents-outnumber = Avec moins de { $supporters } soutiens, la proposition est rejetée si plus de personnes sont contre que pour.
rules-supporters-need-lead = Avec moins de { $supporters } soutiens, la proposition est rejetée, sauf si plus de personnes sont pour que contre.
rules-delegators-left-out = Certaines délégations ne comptent pas ici. Si des membres concernés ne votent pas eux-mêmes, il faut { $supporters } soutiens, et plus de soutiens que de tels membres.
rules-target-overruled = Si { $supporters } personnes votent elles-mêmes pour, le membre concerné ne peut pas s’y opposer.
rules-abstainers-outnumber = Quiconque choisit une option compte comme soutien. Avec moins de { $supporters } soutiens, aucune option ne l’emporte si les personnes qui s’abstiennent sont plus nombreuses que celles qui en choisissent une.
rules-passes-only-if = La proposition n’est approuvée que si toutes les personnes qui ont le droit de vote sont pour.
rules-surer-you-more = Plus votre certitude est grande, plus votre voix compte.
rules-you-share-your = Vous répartissez vos crédits entre les options. Quatre fois plus de crédits comptent deux fois plus. L’option la plus soutenue l’emporte.
rules-you-spend-credits = Vous dépensez des crédits pour un camp. Quatre fois plus de crédits comptent deux fois plus.
rules-option-most-votes-wins = L’option qui a le plus de voix l’emporte.
rules-option-most-voters = L’option approuvée par le plus de votants l’emporte.
rules-option-wins-more = Une option l’emporte avec plus de la moitié des voix. Tant qu’aucune n’y parvient, la plus faible est éliminée, et ses voix passent au choix suivant de chaque bulletin.
rules-option-most-voters-prefer = L’option qu’une majorité de votants préfère à chacune des autres l’emporte.
rules-every-voter-equal = Chaque votant dispose d’une part égale du budget de { $budget }. Une option est financée si les personnes qui l’approuvent peuvent la payer avec leurs parts.
rules-there-one-seat = { $seats ->
    [one] Il y a un siège. Une option est élue quand elle a assez de voix pour un siège. Ses voix en trop, et celles de l’option la plus faible, passent au choix suivant de chaque bulletin.
   *[other] Il y a { $seats } sièges. Une option est élue quand elle a assez de voix pour un siège. Ses voix en trop, et celles de l’option la plus faible, passent au choix suivant de chaque bulletin.
  }
rules-options-put-order = Les options sont classées en les comparant deux à deux. Les { $seats } premières sont élues.
rules-you-share-your-credits = Vous répartissez vos crédits entre les options. Quatre fois plus de crédits comptent deux fois plus. Les { $seats } options les plus soutenues sont élues.
rules-options-most-votes-elected = Les { $seats } options qui ont le plus de voix sont élues.
share-at-least = au moins { $share }
rules-win-option-needs = Pour l’emporter, une option doit obtenir plus de la moitié des bulletins, hors abstentions.
rules-win-option-needs-more = Pour l’emporter, une option doit réunir plus de la moitié de tous les présents et représentés.
rules-if-option-none = Si le choix de ne retenir aucune option l’emporte, le siège reste vacant.

## safe

safe-label-removes-module = retire le module
safe-label-does = effet
safe-only-nonce = aucun, sauf utiliser son nonce
safe-nonce-replaces = { $nonce }, à la place d’une demande précédente
safe-signed-by-owners = { $owners ->
    [one] { $need } sur { $owners } propriétaire, selon le demandeur
   *[other] { $need } sur { $owners } propriétaires, selon le demandeur
  }
safe-label-nonce = nonce
safe-label-signed-by = signée par
safe-label-removes-owner = retire le propriétaire
safe-label-adds-owner = ajoute le propriétaire
safe-label-threshold = seuil
safe-owners-afterwards = { $threshold ->
    [one] { $threshold } propriétaire devra signer par la suite
   *[other] { $threshold } propriétaires devront signer par la suite
  }
safe-amount = { $amount } ETH (ou dans la monnaie propre à la chaîne)
safe-label-calls = l’appelle
safe-label-pays = paie
safe-label-pays-to = à
safe-second-executes = en tant que second Safe, pour exécuter une transaction
safe-label-second-pays = qui paie
safe-label-second-pays-to = et paie à
safe-second-changes = avec des données qui peuvent modifier les propriétaires ou les modules du second Safe
safe-label-second-calls = et l’appelle
safe-label-data = données
safe-lost-at-zero = tout ce qui est envoyé à l’adresse zéro est perdu à jamais
safe-lost-at-contract = les jetons envoyés à leur propre contrat sont en général perdus à jamais
safe-token-sends = en tant que jeton, pour envoyer { $number } de ses plus petites unités à { $to }
safe-token-sends-unlimited = en tant que jeton, pour envoyer un nombre illimité de ses plus petites unités à { $to }
safe-token-allows = en tant que jeton, pour permettre à { $to } de prendre à tout moment { $number } de ses plus petites unités ; ou en tant que collection de NFT, pour lui permettre de prendre le NFT numéro { $number }
safe-token-allows-unlimited = en tant que jeton, pour permettre à { $to } de prendre à tout moment un nombre illimité de ses plus petites unités ; ou en tant que collection de NFT, pour lui permettre de prendre le NFT dont le numéro figure à la fin des données
safe-second-approves = en tant que second Safe, pour approuver une transaction qui peut déplacer tout son argent ; la demande n’en montre que l’empreinte
safe-unknown-data = avec des données qu’Aegis ne peut pas expliquer, et qui peuvent déplacer n’importe quel jeton du Safe
safe-on-chain = { $address } sur la chaîne { $chain }

## script

script-browser = Navigateur
script-device-name = { $browser } sur { $system }
script-did-not-work = Cela n’a pas fonctionné : { $reason }.
script-cannot-copy = ce navigateur n’autorise pas les pages à copier ; sélectionnez le texte et copiez-le vous-même
script-last-call = { $seconds ->
    [one] Dernier appel : il reste { $seconds } seconde.
   *[other] Dernier appel : il reste { $seconds } secondes.
  }
script-no-key = ce navigateur n’a aucune de vos clés, ou quelqu’un d’autre l’utilise maintenant
script-about-quote = À propos de « { $quote } »
script-names-and-list = saisissez des noms ou choisissez une liste, mais pas les deux
script-no-names = saisissez un nom, ou choisissez une liste
script-list-too-large = la liste dépasse 20 Mo
script-used-code = Code de récupération, utilisé dans { $name }
script-unnamed-device = Appareil sans nom
script-google-app = l’application Google
script-another-app = une autre application
script-no-registrar = le service d’inscription ne répond pas ; réessayez dans un instant
script-open-until = Le vote reste ouvert jusqu’à { $time }.

## search

search-search-decisions-reasons = Rechercher dans les décisions et les justifications
search-search = Rechercher
search-nothing-found-far = Aucun résultat jusqu’ici.
search-nothing-found = Aucun résultat.
search-member = Membre
search-reason = justification donnée par { $voter }
search-search-older-ones = Rechercher dans les plus anciennes
search-download-spreadsheet-program = Télécharger pour un tableur

## secret

secret-closed-waits-decrypt = vote clos, en attente du déchiffrement par { $seats }
secret-closed-waits-new = vote clos, en attente d’une nouvelle clé pour recommencer
secret-cluster-restored-from-backup = le cluster a été restauré à partir d’une sauvegarde
secret-appeal-upheld = un recours a été admis
secret-count-left-out = le décompte a omis des bulletins, ou le vote a été trop court
secret-administrator-restarted-vote = un administrateur du site a relancé le vote ou remplacé le comité de certification
secret-vote-repeated = le vote est recommencé
secret-earlier-ballots-do = { $why } : les bulletins précédents ne comptent donc pas, et tout le monde vote de nouveau
secret-delegation-does-delegations = { $count ->
    [one] { $count } délégation ne compte pas, car le vote est secret
   *[other] { $count } délégations ne comptent pas, car le vote est secret
  }

## series

series-vote = vote { $place } sur { $times }
series-vote-place = vote nº { $place }
series-since = depuis { $first }
series-follows-cancelling-ends-series = le suivant est { $next } ; l’annuler met fin à la série
series-no-other-vote-follows = aucun autre vote ne suit : { $reason }
series-last-one = c’est le dernier
series-cancelling-ends-series = l’annuler met fin à la série
series-no-other-vote-planned = aucun autre vote n’est prévu
series-place-and-next = { $place } ; { $next }
series-yearly = chaque année
series-every-minute-every-minutes = { $count ->
    [one] chaque minute
   *[other] toutes les { $count } minutes
  }
series-hourly-every-hours = { $count ->
    [one] chaque heure
   *[other] toutes les { $count } heures
  }
series-daily-every-days = { $count ->
    [one] chaque jour
   *[other] tous les { $count } jours
  }
series-weekly-every-weeks = { $count ->
    [one] chaque semaine
   *[other] toutes les { $count } semaines
  }
series-monthly-every-months = { $count ->
    [one] chaque mois
   *[other] tous les { $count } mois
  }
series-time = (fuseau horaire { $zone })
series-until = jusqu’au { $until }

## setting

setting-against = Pour ou contre
setting-choose-one-option = Choisir une seule option
setting-choose-several-options = Choisir plusieurs options
setting-rank-options = Classer les options
setting-share-credits-between-options = Répartir des crédits entre les options
setting-share-budget-between-options = Répartir un budget entre les options
setting-usual-rule = La règle habituelle
setting-simple-majority = La majorité simple
setting-least-two-thirds = Au moins deux tiers
setting-everybody-must-agree = L’accord de tout le monde
setting-surer-votes-count-more = Plus de certitude, plus de poids
setting-voters-spend-credits = Les votants dépensent des crédits
setting-weakest-drops-out-turn = La plus faible est éliminée à chaque tour
setting-winner-beats-each = La gagnante bat chacune des autres
setting-most-votes-win = Le plus de voix l’emporte
setting-most-approvals-win = Le plus d’approbations l’emporte
setting-each-voter-equal-share = Chaque votant a une part égale
setting-tie-decides-nothing = Une égalité ne décide rien
setting-one-listed-first-wins = La première de la liste l’emporte
setting-ordinary = Ordinaire
setting-significant = Importante
setting-critical = Critique
setting-visible-once = Visibles tout de suite
setting-hidden-until-voting-ends = Masquées jusqu’à la fin du vote
setting-secret = Secrètes
setting-more-than-half-votes = Plus de la moitié des voix
setting-majority-all-who-present = La majorité de tous les présents
setting-once = Tout de suite
setting-time-i-choose = À une date de mon choix
setting-when-i-open = Quand je l’ouvrirai
setting-unit-months = mois
setting-unit-weeks = semaines
setting-unit-days = jours
setting-unit-hours = heures
setting-unit-minutes = minutes
setting-until-time-i-choose = Jusqu’à une date de mon choix
time-months = { $count ->
    [one] { $count } mois
   *[other] { $count } mois
  }
time-weeks = { $count ->
    [one] { $count } semaine
   *[other] { $count } semaines
  }
setting-written-draft = Rédigée dans le brouillon
setting-written = Rédigée par
setting-amount = Montant
setting-who-decides = Qui décide
setting-groups-decide = Groupes qui décident
setting-only-people = Seulement des personnes
setting-everybody = Tout le monde
setting-everybody-in-space = Tout le monde dans { $space }
setting-voting-opens = Ouverture du vote
setting-follows-clocks = Fuseau horaire suivi
setting-amendment = Amendement à
setting-meeting-chair = En assemblée, par la présidence
setting-voting-ends-latest = Fin du vote, au plus tard
setting-voting-lasts = Durée du vote
setting-voting-ends = Fin du vote
setting-repeats-after = Se répète après
setting-votes-all = Nombre total de votes
setting-votes-stop = Fin de la série
setting-answers = Les réponses sont
setting-importance = Importance
setting-counting = Décompte
setting-threshold = Seuil
setting-side-needs = Un camp doit réunir
setting-must-vote-least = Doivent voter, au moins
setting-missing-vote-counts-against = Une voix manquante compte contre à hauteur de
setting-approved-after-passing = Approuvée si la majorité requise tient pendant
setting-rounds-most = Tours, au maximum
setting-expected-effect = Effet attendu
setting-report-after = Rapport après
setting-if-options-tied = En cas d’égalité
setting-win-needs = Pour l’emporter, il faut
setting-if-none-these-wins = Si « Aucune de ces options » l’emporte
setting-seat-stays-empty = Le siège reste vacant
setting-seats = Sièges
setting-choices-most = Choix, au maximum
setting-money-left = L’argent qui reste
setting-spent-raising-shares = Est dépensé en augmentant les parts

## share

share-tell-others = Prévenir les autres
share-please-vote = Merci de voter d’ici le { $until } :

## signer

signer-gets-definition = le signataire { $signer } reçoit cette définition
signer-ends = le signataire { $signer } cesse d’exister
signer-label-warning = avertissement
signer-key-lost = sa clé est perdue à jamais, tout comme l’argent auquel seul ce signataire a accès
signer-people-by-approval = { $people ->
    [one] { $need } sur { $people } personne, par approbation
   *[other] { $need } sur { $people } personnes, par approbation
  }
signer-people-by-decision = { $people ->
    [one] { $need } sur { $people } personne, par une décision { $category }
   *[other] { $need } sur { $people } personnes, par une décision { $category }
  }
signer-label-people = personnes
signer-value-removed = rien ; auparavant : { $was }
signer-label-people-were = personnes auparavant
signer-value-changed = { $value } ; auparavant : { $was }
signer-value-added = { $value } ; auparavant non défini
signer-label-valid-for = validité
signer-at-most = { $period } au maximum
signer-label-signs = signe
signer-label-audience = destinataires
signer-kind-receipts = des reçus (JWT)
signer-label-forwarding = redirection
signer-forwarding-ports = de ports, si une demande le prévoit
signer-kind-ssh = des certificats SSH
signer-label-logins = comptes
signer-kind-files = des fichiers
signer-label-namespace = espace de noms
signer-kind-ballots = les décisions de ses membres, comme bulletins dans une instance supérieure
signer-label-parent = cluster supérieur
signer-label-relay = relais
signer-label-votes = votes
signer-votes-secret = secrets
signer-votes-open = non secrets
signer-no-safe-yet = pas encore
signer-kind-safe = les transactions d’un Safe
signer-label-needs = exige
signer-label-requests = demandes
signer-requests-signed = doivent être signées par leur demandeur
signer-label-group = groupe
signer-later-members = { $group } ; ses futurs membres ne comptent qu’une fois approuvés par ces personnes
signer-after-final = { $period } à compter du moment où la décision est définitive
signer-signs-receipt = le signataire { $signer } signe un reçu (JWT) pour cette action
signer-label-action = action
signer-signs-ssh = le signataire { $signer } signe un certificat SSH
signer-label-logs-in-as = se connecte en tant que
signer-label-on-servers = sur
signer-every-server = tout serveur qui fait confiance à ce signataire
signer-label-with-key = avec la clé
signer-label-permits = autorise
signer-permits-forwarding = toute commande, un terminal et la redirection de ports vers tout hôte accessible au serveur
signer-permits-no-forwarding = toute commande et un terminal, mais aucune redirection
signer-signs-file = le signataire { $signer } signe le fichier qui a cette empreinte
signer-label-file-name = nom (non signé)
signer-signs-transaction = le signataire { $signer } signe une transaction de son Safe
signer-signs-registration = le signataire { $signer } signe son inscription dans l’instance supérieure
signer-label-as-agent = en tant qu’agent
signer-label-type = type
signer-label-weight = poids
signer-label-compared-with = par rapport à
signer-present-definition = la définition actuelle, telle que le nœud l’indique

## signing

signing-not-accepted = Cela n’a pas été accepté.
signing-this-was-not-accepted-refusal = Cela n’a pas été accepté : { $refusal }.
signing-browser-no-key-yours = Ce navigateur n’a aucune de vos clés.
signing-browser-could-not = Ce navigateur n’a pas pu signer. Rechargez la page, ou utilisez un autre navigateur.
signing-sending = Envoi…
signing-has-changed = Cela a changé pendant que la page était ouverte. <a>Vérifiez-le de nouveau.</a>
signing-page-does-not = Cette page n’affiche pas ce que vous signeriez : rien n’a donc été signé. Rechargez la page. Si ce message revient, prévenez la personne qui gère { $cluster }.
signing-browser-no-key = Ce navigateur n’a aucune de vos clés, ou quelqu’un d’autre l’utilise maintenant. Rien n’a été signé. Vérifiez <a>Vos clés</a>.
signing-keep-page-open = Gardez cette page ouverte : l’envoi se fera dès qu’un nœud répondra.
signing-you-sign = Vous signez sous le nom <b>{ $person }</b>.
signing-not-you = Ce n’est pas vous ?
signing-sign-browser-turn = Pour signer dans un navigateur, activez JavaScript : votre clé ne quitte jamais le navigateur. Ou utilisez { $command }, qui s’en passe.
signing-your-last-answer = Votre dernière réponse n’a pas été envoyée : la page a été rechargée avant qu’elle n’arrive. Veuillez répondre de nouveau.
signing-your-last-change = Votre dernière modification
signing-keep-page-open-sent = Gardez cette page ouverte : l’envoi se fera dès qu’un serveur répondra.
signing-this-was-not-accepted = Cela n’a pas été accepté :
signing-close = Fermer

## standing

standing-approved-soon-been = La proposition est approuvée dès qu’elle a gardé la majorité requise pendant { $hold } sans interruption.
standing-voting-ends-earlier = Le vote se termine plus tôt si la proposition garde la majorité requise pendant { $hold }.
standing-everybody-who-does = chaque personne qui ne vote pas compte comme une voix contre
standing-everybody-who-does-not = chaque personne qui ne vote pas compte comme une demi-voix contre
standing-everybody-who-does-not-vote = chaque personne qui ne vote pas compte comme { $share } d’une voix contre
standing-approved-once-been-passing = La proposition sera approuvée quand elle aura gardé la majorité requise pendant { $hold }.
standing-absent-rounded = Leur somme est arrondie par excès à neuf décimales.
standing-approved-if-passing = La proposition sera approuvée si elle a la majorité requise à la fin du vote.
standing-approved-moment-unless = La proposition sera approuvée dans un instant, sauf si elle perd la majorité requise.
standing-approved-unless-stops-passing = La proposition sera approuvée { $when }, sauf si elle perd la majorité requise.

## step

step-open-voting = Ouvrir le vote : { $title }
step-cancel = Annuler : { $title }
step-open-voting-now = Ouvrir le vote maintenant ?
step-cancel-proposal = Annuler cette proposition ?
step-you-cannot-do = Vous ne pouvez pas le faire maintenant. Seuls l’auteur et les gestionnaires du groupe le peuvent, et seulement pour un brouillon.
step-you-cannot-do-now = Vous ne pouvez pas le faire maintenant. Seuls l’auteur et les gestionnaires du groupe le peuvent, et seulement avant la fin du vote.
step-those-who-members = Les membres actuels pourront voter. Les personnes inscrites plus tard ne le pourront pas.
step-you-cannot-undo = C’est irréversible. Tout le monde pourra encore lire la proposition.
step-one-vote-votes = { $voters ->
    [one] { $voters } vote a été exprimé. Les votes ne comptent pas pour une copie.
   *[other] { $voters } votes ont été exprimés. Les votes ne comptent pas pour une copie.
  }
step-vote-repeats-next = Ce vote se répète, et le suivant reste prévu. Annulez aussi le suivant pour mettre fin à la série.
step-also-ends-series = Cela met aussi fin à la série : le vote ne se répétera plus.
step-cancel-the-proposal = Annuler la proposition
step-cancel-propose-copy = Annuler et proposer une copie

## tiers

tiers-request-no-amount = la demande n’a pas de montant
tiers-amount-over = le montant dépasse { $limit }
tiers-amount-over-together = le montant dépasse { $limit } si l’on y ajoute le total des montants précédents de l’auteur ({ $earlier })
tiers-proposal = cette proposition est { $category }
tiers-proposal-needs-votes-everybody = cette proposition est { $category } : il lui faut les voix de tout le monde
tiers-proposal-needs = cette proposition est { $category } : il lui faut { $share }
tiers-must-approve = { $need ->
    [one] { $need } personne doit approuver
   *[other] { $need } personnes doivent approuver
  }
tiers-and = { $first }, et { $next }
tiers-all-members-decide = { $reason }, donc tous les membres décident selon la règle habituelle
tiers-reason-and-needs = { $reason }, donc { $needs }

## time

time-over = terminé
time-in-s = dans { $seconds } s
time-min = dans { $minutes } min
time-hour-hours = { $hours ->
    [one] dans { $hours } heure
   *[other] dans { $hours } heures
  }
time-day-days = { $days ->
    [one] dans { $days } jour
   *[other] dans { $days } jours
  }
time-days = { $count ->
    [one] { $count } jour
   *[other] { $count } jours
  }
time-hours = { $count ->
    [one] { $count } heure
   *[other] { $count } heures
  }
time-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
  }
time-seconds = { $count ->
    [one] { $count } seconde
   *[other] { $count } secondes
  }
time-numeric-day = { $day }/{ $month }/{ $year }
time-numeric = { $day } à { $clock }
time-voting-ends-after = Le vote se termine après un dernier appel.
time-last-call-voting = Dernier appel : le vote se termine à { $time } UTC.
time-left = Il reste { $larger } et { $smaller }.
time-time-over = Le temps est écoulé.
time-less-than-minute-left = Il reste moins d’une minute.
time-minute-minutes-left = { $minutes ->
    [one] Il reste { $minutes } minute.
   *[other] Il reste { $minutes } minutes.
  }
time-hour-hours-left = { $hours ->
    [one] Il reste { $hours } heure.
   *[other] Il reste { $hours } heures.
  }
time-day-days-left = { $days ->
    [one] Il reste { $days } jour.
   *[other] Il reste { $days } jours.
  }

## turnout

turnout-enough-voted = Il y a assez de votants.
turnout-quorum-but-supporters = Le quorum est atteint. Le vote est court : il peut encore échouer si le nombre de soutiens reste sous { $needed }.
turnout-too-few-voted = Il y a trop peu de votants.
turnout-one-more-more = { $missing ->
    [one] Il faut encore { $missing } votant pour que le résultat soit valable.
   *[other] Il faut encore { $missing } votants pour que le résultat soit valable.
  }
turnout-voting-ended = Le vote est terminé.
turnout-voting-stays-open = Le vote reste ouvert jusqu’à son échéance, car les personnes dont le délégué a voté peuvent encore voter elles-mêmes.
turnout-voting-stays-open-until = Le vote reste ouvert jusqu’à son échéance, car les personnes dont le délégué a voté peuvent encore voter elles-mêmes : { $awaited }.
turnout-nobody-sees-count = Personne ne voit le décompte avant la fin du vote.
turnout-count-far = Décompte provisoire
turnout-passing = Majorité requise atteinte depuis le { $since }.
turnout-not-passing = Majorité requise non atteinte.

## voters

voters-body-reports = Une instance qui déclare { $votes }.
voters-you-also-vote = Vous représentez aussi les membres qui vous ont délégué leur vote, sauf s’ils votent eux-mêmes.
voters-you-also-vote-unless = <b>Vous représentez aussi { $names }</b>, sauf en cas de vote de leur part.
voters-you-also-vote-maybe = <b>Vous représentez aussi { $names }, et peut-être d’autres</b>, sauf en cas de vote de leur part.
voters-weight = poids { $weight }
voters-sure = certitude de { $percent }
voters-back-vote = Retour au vote
voters-answers-vote-not-shown = Les réponses de ce vote ne sont pas affichées.
voters-there-nobody-show-page = Il n’y a personne à afficher sur cette page.
voters-show-next-page = Afficher la page suivante
voters-ballots-deleted = Les bulletins ont été supprimés
voters-your-group-does = Votre groupe ne conserve pas les bulletins ici indéfiniment. Ceux-ci ont été supprimés le { $at }. Un responsable les a dans l’export qui porte cette empreinte : { $export }
voters-who-voted-how = Qui a voté quoi
voters-reason-erased = La justification a été effacée.
voters-see-all-votes-reasons = Voir tous les votes et les justifications
voters-voted-through-delegate = Ont voté par délégation
voters-through = par délégation à { $delegate }
voters-not-voted-yet = N’ont pas encore voté
voters-did-not-vote = N’ont pas voté
voters-see-who-not-voted = Voir qui n’a pas voté

## warning

warning-precedent-failed = Une décision semblable a échoué.
warning-precedent-rolled-back = Une décision semblable a été révoquée.
warning-precedent-rejected = Une proposition semblable a été rejetée ces 30 derniers jours.
warning-large-number = Elle contient un nombre bien plus grand que tous ceux approuvés jusqu’ici.
warning-first-request = Ces personnes n’ont approuvé aucune des demandes précédentes.
warning-new-program = Aucune demande approuvée n’a exécuté ce programme ou cet outil.
warning-new-machine = Aucune demande approuvée de ce demandeur n’est venue de cette machine.
warning-new-recipient = Rien de ce qui a été approuvé jusqu’ici n’avait ce destinataire.
warning-new-requester = Aucune demande approuvée n’est venue de ce demandeur.
warning-fewer-approvals = Cette demande exige moins d’approbations qu’une demande précédente.
warning-irreversible = L’auteur indique que c’est irréversible.
warning-chosen-electors = L’auteur a choisi qui vote.
warning-chosen-method = L’auteur a choisi un autre mode de décompte que d’habitude.
warning-short-period = Le délai de réponse est plus court que d’habitude.
warning-weaker-policy = Elle abaisse les exigences pour les propositions suivantes.

## way

way-certified = Certifié
way-not-certified-yet = Pas encore certifié
way-no-certificate = Sans certificat
way-certified-by = Certifié par { $signed } des { $seats } serveurs qui vérifient chaque décompte.
way-awaited = Ce résultat est enregistré, mais pas encore certifié. Il peut encore changer.
way-stored-only = Ce résultat est enregistré. Aucun comité de certification ne le recompte.
way-before-committee = Ce résultat est antérieur au comité de certification : il n’aura donc pas de certificat.
way-stored = Enregistré comme entrée { $entry } du journal, au moins par { $nodes }.
way-recounted = Recompté à partir des bulletins signés.
way-not-recounted = Pas encore recompté par assez de sièges.
way-signed = Signé par { $seats }, à l’époque { $epoch } du comité de certification.
way-not-signed = Pas encore signé.
way-silent-seats = Sièges qui ne répondent pas : { $seats }.
way-checked = Vérifié dans ce navigateur.
way-not-checked = Non vérifié dans ce navigateur.
way-checked-on-computer = Vérifié et recompté sur cet ordinateur.

## words

category-standard = ordinaire
category-significant = importante
category-critical = critique
category-emergency = urgente
secret-warning = Ce vote est secret : les bulletins sont chiffrés ; les preuves n’ont encore été examinées par personne en dehors du projet.
status-draft = brouillon
status-review = en examen
status-voting = vote en cours
status-halted = interrompue
status-escalated = en arbitrage
status-approved = approuvée
status-rejected = rejetée
status-no-quorum = quorum non atteint
status-no-consensus = sans consensus
status-expired = expirée
status-cancelled = annulée
status-appealed = recours en cours
status-implementation = mise en œuvre en cours
status-executed = exécutée
status-monitoring = en observation
status-closed = close
