### Translated by a language model. No speaker has reviewed it.

## language

language-name = Deutsch
language-direction = ltr
language-decimal-separator = ,
language-thousands-separator = .
language-full-stop = .
language-comma = ,{ " " }
language-list = { $others } und { $last }
language-quoted = „{ $name }“

## action

action-action = Aktion
action-what-approved = Was freigegeben wird
action-people = Personen
action-show-files-environment = Dateien und Umgebung anzeigen

## advice

advice-action-same-last = Die Aktion ist dieselbe wie in { $since }, dem letzten Lauf dieses Programms, dem { $by } zugestimmt hat.
advice-action-same-last-request = Die Aktion ist dieselbe wie in { $since }, der letzten Anfrage nach dieser Regel, der { $by } zugestimmt hat.
advice-action-same-last-request-kind = Die Aktion ist dieselbe wie in { $since }, der letzten Anfrage dieser Art, der { $by } zugestimmt hat.
advice-last-run-program-approved = Seit { $since }, dem letzten Lauf dieses Programms, dem { $by } zugestimmt hat:
advice-last-request-under = Seit { $since }, der letzten Anfrage nach dieser Regel, der { $by } zugestimmt hat:
advice-last-request-kind-approved = Seit { $since }, der letzten Anfrage dieser Art, der { $by } zugestimmt hat:
advice-further-changes-not-listed = Weitere, nicht aufgeführte Änderungen: { $omitted }.
advice-variable = Die Variable { $name }
advice-file = Die Datei { $name }
advice-program = Das Programm
advice-machine = Der Rechner
advice-user = Der Benutzer
advice-folder = Der Ordner
advice-field = Das Feld { $name }
advice-argument-new = Das Argument { $after } ist neu.
advice-argument-gone = Das Argument { $before } ist entfallen.
advice-arguments-another-order = Die Argumente haben eine andere Reihenfolge.
advice-new = { $field } ist neu.
advice-no-longer-listed = { $field } ist nicht mehr aufgeführt.
advice-now = { $field } war { $before } und ist jetzt { $after }.
advice-new-value = { $field } ist neu und hat den Wert { $after }.
advice-gone = { $field } ist entfallen. Der Wert war { $before }.
advice-new-item = { $field } hat den neuen Eintrag { $after }.
advice-no-longer-item = { $field } hat den Eintrag { $before } nicht mehr.
advice-items-another-order = { $field } enthält die Einträge in anderer Reihenfolge.
advice-changed = { $field } hat sich geändert.
advice-approved = angenommen
advice-not-decided-yet = noch nicht entschieden
advice-refused = abgelehnt
advice-withdrawn = zurückgezogen
advice-void = nicht gültig
advice-upheld-after-appeal = nach einem Einspruch bestätigt
advice-voted-again-after-appeal = nach einem Einspruch erneut abgestimmt
advice-appealed = Einspruch eingelegt
advice-rolled-back = rückgängig gemacht durch { $by }
advice-expected = erwartet war { $text }
advice-had-intended-effect = hatte die beabsichtigte Wirkung
advice-ran = ausgeführt
advice-failed = fehlgeschlagen
advice-report = mit Bericht
language-labelled = { $label }: { $value }
advice-carried-out-no-report = umgesetzt, kein Bericht
advice-more = { $more ->
    [one] eine weitere Person
   *[other] { $more } weitere
  }
advice-usually-votes-not = { $names } stimmt sonst meist ab, hat aber noch nicht abgestimmt.
advice-who-usually-votes = { $count ->
    [one] { $count } Person, die sonst meist abstimmt, hat noch nicht abgestimmt: { $names }.
   *[other] { $count } Personen, die sonst meist abstimmen, haben noch nicht abgestimmt: { $names }.
  }
advice-expect-turnout-about = Erwartete Beteiligung: etwa { $low }.
advice-expect-turnout = Erwartete Beteiligung: { $low } bis { $high }.
advice-will-probably-reach = Das Quorum wird wohl erreicht: Von diesem Stand aus wäre das bei { $reaching } der letzten { $all } Abstimmungen gelungen.
advice-will-probably-miss = Das Quorum wird wohl verfehlt: Von diesem Stand aus wäre es bei { $reaching } der letzten { $all } Abstimmungen erreicht worden.
advice-may-miss-quorum = Das Quorum könnte verfehlt werden: Von diesem Stand aus wäre es bei { $reaching } der letzten { $all } Abstimmungen erreicht worden.
advice-approval-likely = Die Annahme ist wahrscheinlich.
advice-outcome-open = Der Ausgang ist offen.
advice-approval-unlikely = Die Annahme ist unwahrscheinlich.
advice-forecast-outcome-shown = Eine Prognose zum Ausgang sehen Sie, nachdem Sie abgestimmt haben.
advice-not-shown-could = { $kind } werden nicht angezeigt. Bisher auswertbar: { $forecasts }, nötig: { $needed }.
advice-not-shown-them = { $kind } werden nicht angezeigt: { $forecasts } davon haben einen Brier-Wert von { $brier }, der Vergleichswert ist { $baseline }. Niedriger ist besser.
advice-shown-them-brier = { $kind } werden angezeigt: { $forecasts } davon haben einen Brier-Wert von { $brier }, der Vergleichswert ist { $baseline }. Niedriger ist besser.
advice-forecasts-quorum = Prognosen zum Quorum
advice-forecasts-outcome = Prognosen zum Ausgang
advice-comparison-earlier-decisions = Der Vergleich mit früheren Beschlüssen konnte nicht geladen werden. Laden Sie die Seite neu, um ihn zu sehen.
advice-good-know = Gut zu wissen
advice-open = { $since } öffnen
advice-warnings = Warnungen
advice-open-id = { $id } öffnen
advice-similar-proposals = Ähnliche Anträge

## answer

answer-abstained = Enthaltung
answer-you-voted = Sie haben dafür gestimmt.
answer-you-voted-against = Sie haben dagegen gestimmt.
answer-you-abstained = Sie haben sich enthalten.
answer-your-answer-encrypted = Ihre Antwort ist verschlüsselt. Ihr Stimmzettel hat den Code { $code }.
answer-your-answer-is-encrypted = Ihre Antwort ist verschlüsselt.
answer-your-answer-hidden = Ihre Antwort bleibt bis zum Ende der Abstimmung verborgen.

## appeal

appeal-administrator = Ein Administrator
appeal-decide-appeal = Über den Einspruch entscheiden
appeal-read-whole-appeal = Den ganzen Einspruch lesen
appeal-reviewers-decide-until = Die Prüfenden entscheiden bis { $until }. So lange ruht der Beschluss. Entscheiden sie nicht, bleibt er bestehen.
appeal-reviewed-appeal-members = { $reviewer } hat den Einspruch geprüft: <b>Die Mitglieder stimmen ein zweites Mal ab, und dieses Ergebnis ist endgültig</b>.
appeal-reviewed-appeal-decision-stands = { $reviewer } hat den Einspruch geprüft: <b>Der Beschluss bleibt bestehen</b>.
appeal-reviewers-or-members = Die Prüfenden entscheiden bis { $until }. Entscheiden sie nicht, bleibt der Beschluss bestehen, außer wenn { $needed } Mitglieder Einspruch eingelegt haben. Dann stimmen alle erneut ab.
appeal-appellants-outnumber = Niemand hat rechtzeitig über den Einspruch entschieden, und genug Mitglieder haben Einspruch eingelegt: <b>Die Mitglieder stimmen ein zweites Mal ab, und dieses Ergebnis ist endgültig</b>.
appeal-nobody-decided-appeal = Niemand hat rechtzeitig über den Einspruch entschieden, daher <b>bleibt der Beschluss bestehen</b>.
appeal-result-of-second-vote = Das Ergebnis oben ist das der zweiten Abstimmung. Die erste hatte den Antrag angenommen.
appeal-title = Einspruch: { $title }
appeal-heading = Der Einspruch gegen
appeal-heading-new = Einspruch einlegen gegen
appeal-you-cannot-appeal = Dagegen können Sie keinen Einspruch einlegen. Wer stimmberechtigt war, kann nach der Annahme eines Antrags für kurze Zeit Einspruch einlegen.
appeal-appeals-reviewed = Einsprüche werden von { $reviewers } geprüft.
appeal-owners-group-review = Die Inhaber dieser Gruppe prüfen Einsprüche. Wer selbst Einspruch eingelegt hat, prüft nicht mit.
appeal-no-member-reviews = Hier prüft kein Mitglied Einsprüche. Nur ein Administrator von { $cluster } kann darüber entscheiden. Geben Sie ihm also Bescheid.
appeal-grounds = Die Gründe
appeal-dismissed-earlier = Ein früherer Einspruch
appeal-what-reviewers-found = Was die Prüfung ergeben hat
appeal-hearing = Die Anhörung
appeal-your-decision = Ihre Entscheidung
appeal-decision-stands = Der Beschluss bleibt bestehen
appeal-members-vote-again = Die Mitglieder stimmen erneut ab
appeal-everybody-who-can = Alle, die den Beschluss sehen, können das lesen. Sie können Ihre Entscheidung später nicht ändern.
appeal-decide = Entscheiden
appeal-join-appeal = Dem Einspruch anschließen
appeal-your-appeal = Ihr Einspruch
appeal-you-can-appeal = Sie können bis { $until } Einspruch einlegen. Der Beschluss ruht dann, bis eine prüfende Person ihn bestätigt oder die Mitglieder erneut abstimmen lässt.
appeal-your-grounds = Ihre Gründe
appeal-everybody-who-can-see = Alle, die den Beschluss sehen, können Ihre Gründe mit Ihrem Namen lesen. Sie können einen Einspruch nicht zurücknehmen.
appeal-button = Einspruch einlegen
appeal-label = Einspruch
appeal-what-you-wrote = Was Sie geschrieben haben
appeal-one-other-member = { $others ->
    [0] { $first } hat Einspruch eingelegt
    [one] { $first } und ein weiteres Mitglied haben Einspruch eingelegt
   *[other] { $first } und { $others } weitere Mitglieder haben Einspruch eingelegt
  }
appeal-appeals-you-decide = Einsprüche, über die Sie entscheiden
appeal-until = Bis { $until }

## approval

approval-succeeded = Erfolgreich
approval-failed = Fehlgeschlagen
approval-approvals-far = Zustimmungen bisher: { $approved } von { $need }.
approval-waits-answers = Wartet auf Antworten
approval-approved-being-checked = Freigegeben, wird geprüft
approval-approved-not-used-yet = Freigegeben, noch nicht genutzt
approval-approved-used = Freigegeben und genutzt
approval-refused = Abgelehnt
approval-cannot-approved-any-more = Die Anfrage kann nicht mehr freigegeben werden.
approval-not-approved = Nicht freigegeben
approval-too-few-answered-time = Zu wenige haben rechtzeitig geantwortet.
approval-withdrawn = Zurückgezogen
approval-not-used = Die Freigabe wurde nicht genutzt.
approval-not-valid = Nicht gültig
approval-enough-had-approved = Es hatten genug zugestimmt. Aber die Anfrage wurde zurückgezogen, eine zustimmende Person ist ausgeschieden, oder die Auszählung hat eine Antwort ausgelassen.
approval-approved-needed = Zugestimmt: { $approved }, nötig: { $need }.
approval-you-refused = Sie haben abgelehnt
approval-final = Das ist endgültig.
approval-until-enough-others = Bis genug andere zugestimmt haben, können Sie noch ablehnen.
approval-you-approved = Sie haben zugestimmt
approval-you-asked = Die Anfrage stammt von Ihnen
approval-others-decide = Andere entscheiden.
approval-not-answered = hat noch nicht geantwortet
approval-did-not-answer = hat nicht geantwortet
approval-approved = hat zugestimmt
approval-has-refused = hat abgelehnt
approval-which-does-not-count = { $answer }, was nicht zählt: { $reason }
approval-member-removed = dieses Mitglied wurde entfernt
approval-member-suspended = dieses Mitglied ist gesperrt
approval-member-only-reader-now = dieses Mitglied ist jetzt nur noch Leser
approval-member-left-groups-rule = dieses Mitglied hat die Gruppen der Regel verlassen
approval-key-signed-ended = der Schlüssel der Unterschrift gilt nicht mehr
approval-reason-newer-version = den Grund kennt nur eine neuere Version
approval-asks-do-once = { $requester } möchte dies einmalig tun
approval-node-says-signed-request = Laut dem Knoten hat { $requester } diese Anfrage unterschrieben.
approval-requester-removed = { $requester } wurde seit dieser Anfrage entfernt.
approval-node-no-signature = Der Knoten hat für diese Anfrage keine Unterschrift von { $requester }. Sie kann von allen stammen, die an ein API-Token für diese Person gelangen können.
approval-answer-until = Antworten Sie bis { $until }.
approval-approval-can-used-until = Die Freigabe kann bis { $until } genutzt werden.
approval-used = Die Freigabe wurde am { $at } genutzt.
approval-nobody-reported-yet = Noch hat niemand berichtet, wie der Befehl geendet hat.
approval-reports = { $reporter } berichtet: { $report }
approval-what-says = Was { $requester } dazu sagt
approval-approve = Zustimmen
approval-refuse = Ablehnen
approval-see-proof = Nachweis ansehen
approval-refusal-final-you = Eine Ablehnung ist endgültig. Sie können dieser Anfrage danach nicht mehr zustimmen, und die Anfrage kann damit beendet sein.
approval-yes-refuse = Ja, ablehnen
approval-whoever-runs-server = Wer den Server dieser Seite betreibt, kann verändern, was Sie unterschreiben. Nutzen Sie für den Produktivbetrieb { $command } oder { $other_command }.
approval-show-word-word = Im Wortlaut anzeigen, was Sie unterschreiben
approval-how-answer = So antworten Sie
approval-open-page-browser = Öffnen Sie diese Seite in dem Browser, in dem Sie beigetreten sind, oder führen Sie aus:
approval-request-follows-rule-version = Für die Anfrage { $id } gilt die Regel „{ $name }“, Version { $version }.
approval-these-people-signer = Diese Personen gehören zum Signierdienst „{ $signer }“.
approval-chose-them-request = { $requester } hat diese Personen für die Anfrage { $id } ausgewählt.

## ballot

ballot-place = Platz von { $name }
side-for = Dafür
side-against = Dagegen
side-abstain = Enthaltung
ballot-you-chosen-most = Sie haben { $chosen } von höchstens { $limit } gewählt.
ballot-together-they-cost = Zusammen kostet das { $cost }{ $currency }.
ballot-budget-you-may = Das Budget beträgt { $budget }{ $currency }. Sie dürfen mehr wählen, als sich damit bezahlen lässt.
ballot-you-credit-credits = { $credits ->
    [one] Sie haben { $credits } Punkt.
   *[other] Sie haben { $credits } Punkte.
  }
ballot-credits-left = Übrige Punkte: { $credits-left }.
ballot-your-ranking = Ihre Rangfolge
ballot-not-ranked = Nicht eingeordnet
ballot-good-one-above = gleichauf mit der Option darüber
ballot-move-up = { $name } nach oben schieben
ballot-move-down = { $name } nach unten schieben
ballot-remove-from-your-ranking = { $name } aus Ihrer Rangfolge entfernen
ballot-how-sure-you = Wie sicher sind Sie?
ballot-why = Warum?
ballot-write-least-20 = Schreiben Sie mindestens 20 Zeichen. Eine Stimme mit kürzerer Begründung kann Sie Ansehen kosten.
ballot-give-reason = Begründung angeben
ballot-your-reason = Ihre Begründung
ballot-your-answer = Ihre Antwort: <b>{ $answer }</b>
ballot-code-your-encrypted-ballot = Code Ihres verschlüsselten Stimmzettels: { $code }
ballot-your-answer-could = Ihre Antwort konnte noch nicht verschlüsselt werden und hat daher keinen Code. Beim Abstimmen wird es erneut versucht.
ballot-check-device = Dieses Gerät prüfen
ballot-ballot-code-discarded = Der Stimmzettel mit dem Code { $code } ist verworfen.
ballot-run-another-device = Führen Sie dies auf einem anderen Gerät aus. Es muss Ihre Antwort zeigen und den Code, den Sie vor der Prüfung gesehen haben. Wenn nicht, stimmen Sie nicht mit diesem Gerät ab. Wenn Sie die Datei { $file } von einer Vertrauensperson haben, fügen Sie { $code } hinzu.
ballot-command-reveals-answer = Der Befehl legt die Antwort des verworfenen Stimmzettels offen. Sie haben damit nicht abgestimmt: Ein neuer Stimmzettel mit neuem Code liegt bereit.
ballot-you-can-choose = Sie können höchstens { $limit } wählen. Verringern Sie Ihre Auswahl.
ballot-you-only-credit = { $credits ->
    [one] Sie haben nur { $credits } Punkt. Nehmen Sie Punkte zurück.
   *[other] Sie haben nur { $credits } Punkte. Nehmen Sie einige zurück.
  }
ballot-not-sent-yet = Noch nicht gesendet.
ballot-choose-again = Neu wählen
ballot-first-may-have-arrived = Ihre erste Antwort ist vielleicht angekommen. Dann zählt sie, bis Sie eine andere senden, oder endgültig, wenn Stimmen nicht geändert werden können.
ballot-press-vote-abstain = Drücken Sie „Abstimmen“, um sich zu enthalten.
ballot-vote-button = Abstimmen
ballot-you = Sind Sie dafür?
ballot-choose-against-abstain = Wählen Sie „Dafür“, „Dagegen“ oder „Enthaltung“.
ballot-choose-one = Wählen Sie eine Option
ballot-choose-option = Wählen Sie eine Option.
ballot-choose-all-you-approve = Wählen Sie alle Optionen, denen Sie zustimmen
ballot-choose-least-one-option = Wählen Sie mindestens eine Option.
ballot-what-should-funded = Was soll finanziert werden?
ballot-choose-everything-you = Wählen Sie alles, wofür Sie Geld ausgeben würden.
ballot-rank-options = Bringen Sie die Optionen in eine Rangfolge
ballot-begin-one-you = Beginnen Sie mit Ihrer ersten Wahl. Ordnen Sie so viele ein, wie Sie möchten.
ballot-rank-least-one-option = Ordnen Sie mindestens eine Option ein.
ballot-share-your-credits = Verteilen Sie Ihre Punkte
ballot-four-times-many = Viermal so viele Punkte zählen doppelt so viel.
ballot-give-least-one-credit = Vergeben Sie mindestens einen Punkt.
ballot-choose-up = Wählen Sie bis zu { $limit }.
ballot-choose-up-to-limit = Wählen Sie bis zu { $limit }
ballot-elected = { $seats ->
    [one] { $seats } Sitz wird besetzt.
   *[other] { $seats } Sitze werden besetzt.
  }
ballot-others-can-see = Andere sehen Ihren Namen und dass Sie abgestimmt haben. Ihre Antwort wird auf diesem Rechner verschlüsselt, und nur die Summe aller Antworten wird entschlüsselt.
ballot-others-can-see-your = Andere sehen Ihren Namen und dass Sie abgestimmt haben. Ihr Browser verschlüsselt Ihre Antwort, und nur die Summe aller Antworten wird entschlüsselt. Wer aber den Knoten dieser Seite betreibt, könnte die Seite verändern und Ihre Antwort lesen. Wenn Sie dem Betreiber nicht vertrauen, stimmen Sie mit dem Programm Aegis auf Ihrem eigenen Computer ab.
ballot-nobody-sees-your = Bis zum Ende der Abstimmung sieht niemand Ihre Antwort. Danach sehen andere Ihren Namen, Ihre Antwort und Ihre Begründung.
ballot-others-can-see-your-name = Andere sehen Ihren Namen, Ihre Antwort und Ihre Begründung.
ballot-rank = { $place }.
ballot-none-of-these = (keine davon)
ballot-none-label = Keine davon
ballot-add = Hinzufügen

## check

check-schedule-voting = Abstimmung planen
check-publish-without-opening = Nur veröffentlichen
check-check-your-proposal = Prüfen Sie Ihren Antrag
check-check-your-proposal-once = Prüfen Sie Ihren Antrag. Sobald Sie ihn unterschrieben haben, kann ihn niemand mehr ändern, auch Sie nicht.
check-why = Begründung
check-costs = kostet
check-budget = Budget
check-change = Ändern
check-draft-has-changed = Der Entwurf hat sich geändert. Prüfen Sie ihn erneut.
check-what-you-sign = Was Sie unterschreiben
check-show-word-word = Im Wortlaut anzeigen
check-never-opens = Die Versammlung kann darüber nicht abstimmen: Es steht nicht in der Einberufung, daher muss die Abstimmung { $duration } dauern, und die Versammlung endet vorher.

## cluster

cluster-voting-nodes-answer = Stimmberechtigte Knoten, die antworten: { $answering } von { $voters }.
cluster-can-read = das Lesen ist mit { $option } möglich
cluster-can-be-read = das Lesen ist möglich
cluster-nothing-can-decided-now = Zurzeit kann nichts beschlossen werden.
cluster-too-few-voting = Zu wenige stimmberechtigte Knoten antworten. Stumm: { $names }. Nichts geht verloren. Die antwortenden Knoten nehmen keine Änderungen an; { $reading }. Sind die stummen Knoten nur abgeschnitten, entscheiden sie möglicherweise weiter.
cluster-nothing-lost-election = Nichts geht verloren. Für die Wahl wird ein Knoten gebraucht, der nicht führen darf.
cluster-cluster-choosing-leader = Der Cluster wählt einen führenden Knoten.
cluster-nothing-lost-usually = Nichts geht verloren. Das dauert meist wenige Sekunden.
cluster-too-few-voting-nodes = Zu wenige stimmberechtigte Knoten können Anfragen bearbeiten.
cluster-not-ready = Nicht bereit: { $unready }.
cluster-voting-nodes-answer-accept = { $answering } von { $voters } stimmberechtigten Knoten antworten und erlauben Lesen und Schreiben. Stumm: { $names }. Ein Knoten, der nur abgeschnitten ist, nimmt keine Änderungen an; { $reading }.
cluster-cluster-accepts-votes = Der Cluster nimmt Stimmen an, beglaubigt aber keinen Beschluss, weil zu viele Sitze stumm sind.
cluster-only-one-voting-node = hat nur einen stimmberechtigten Knoten
cluster-stops-if-another = steht still, wenn ein weiterer stimmberechtigter Knoten ausfällt
cluster-stops-certifying-decisions = beglaubigt keine Beschlüsse mehr, wenn ein weiterer Knoten mit Sitz ausfällt
cluster-survives-loss-one-node = verkraftet den Ausfall eines Knotens
cluster-survives-loss-one = { $nodes ->
    [one] verkraftet den Ausfall eines Knotens
   *[other] verkraftet den Ausfall von { $nodes } Knoten
  }
cluster-cluster-healthy = Der Cluster ist in Ordnung und { $survives }.
cluster-cluster-works = Der Cluster läuft und { $survives }.
cluster-cluster-works-but = { $problems ->
    [one] Der Cluster läuft, aber eine Sache braucht Aufmerksamkeit; er { $survives }.
   *[other] Der Cluster läuft, aber { $problems } Dinge brauchen Aufmerksamkeit; er { $survives }.
  }
cluster-cluster = Cluster
cluster-leading = Führt
cluster-following = Folgt
cluster-silent = Stumm
cluster-unknown = Unbekannt
cluster-witness = Zeuge
cluster-standby = Reserve
cluster-role-voter = Stimmberechtigt
cluster-learner = Lernend
cluster-node-sees = Aus Sicht des Knotens { $node }, Stand { $now }.
cluster-one-thing-needs = { $count ->
    [one] Eine Sache braucht Aufmerksamkeit
   *[other] { $count } Dinge brauchen Aufmerksamkeit
  }
cluster-since = Seit { $since }.
cluster-node = Knoten
cluster-role = Rolle
cluster-state = Zustand
cluster-address = Adresse
cluster-decision-decisions-certified = { $count ->
    [one] { $count } Beschluss ist beglaubigt.
   *[other] { $count } Beschlüsse sind beglaubigt.
  }
cluster-cluster-no-committee = Dieser Cluster hat kein Komitee, daher haben seine Beschlüsse keine Zertifikate.
cluster-rules-level-apply = Es gelten die Regeln der Stufe { $level }.
cluster-level-wait = { $reason }, daher muss Stufe { $level } warten.

## command

command-program = Programm
command-arguments = Argumente
command-folder = Ordner
command-machine = Rechner
command-user = Benutzer
command-private-copy = private Kopie
command-standard-input = liest
command-not-fixed = darf sich ändern
command-files = darf sich nicht ändern
command-found-at = gefunden unter
command-secret-environment = Geheimnisse
command-environment = Umgebung

## count

count-most-votes = { $who } hat die meisten Stimmen: { $total }.
count-more-than-half = { $who } hat mehr als die Hälfte der verbliebenen Stimmen: { $part } von { $whole }.
count-preferred-each-others = { $who } wird jeder anderen Option vorgezogen.
count-wins-along-strongest = { $who } gewinnt über die stärksten Wege (Schulze); keine Option wird allen anderen vorgezogen.
count-order-ties = die Reihenfolge bei Gleichstand
count-order-ids = die Reihenfolge der Kennungen
count-option = Option { $place }
count-nobody = Niemand
count-nobody-named-ballot = Auf keinem Stimmzettel wird jemand genannt.
count-tied-comes-first = { $who } liegt gleichauf mit { $others } und hat den Vorrang; den Ausschlag gibt { $order }.
count-exhausted-ballots = (erschöpfte Stimmzettel)
count-then = { $first } und dann { $next }
count-heading-option = Option
count-votes = Stimmen
count-round = Runde { $number }
count-round-round = Runde { $round }
count-after-round-tied = Nach Runde { $round } lagen { $tied } mit den wenigsten Stimmen gleichauf; { $rule } entschied, dass { $leaver } ausscheidet.
count-full-order = Die vollständige Rangfolge: { $order }.
count-over = Vor { $number }
count-preferred = Vorgezogen
count-budget-left = Vom Budget übrig: { $amount }.
count-larger-shares-would = Größere Anteile würden nichts Weiteres finanzieren, das noch hineinpasst.
count-spend-more-shares = Um mehr davon auszugeben, wurden die Anteile je Stimmzettel um { $added } erhöht, als läge das Budget bei { $budget }.
count-not-funded = Nicht finanziert: { $names }.
count-equal-scores-decided = { $tied } haben die gleiche Wertung, daher hat { $order } entschieden.
count-option-costs-supporters = Zuerst wird die Option finanziert, die ihre Unterstützer am wenigsten kostet (bei Gleichstand die erste nach Kennung), solange diese sie aus ihren Anteilen bezahlen können.
count-option-highest-score = Die Option mit der höchsten Wertung wird zuerst finanziert. Was nicht ins Budget passt, wird übersprungen.
count-option-highest-score-funded = Die Option mit der höchsten Wertung wird zuerst finanziert, bis eine nicht mehr ins Budget passt.
count-option-needs-score = Eine Option braucht eine Wertung von { $least }.
count-paid = Bezahlt
count-supporters = Unterstützer
count-score = Wertung
count-funded = Finanziert
count-won = { $option } hat gewonnen
count-comes-next = { $option } folgt als Nächstes
count-no-other-option = keine weitere Option hat mehr als die Hälfte der { $valid } gültigen Stimmen
count-no-option-more = keine Option hat mehr als die Hälfte der { $valid } gültigen Stimmen
count-count-shows-one = Diese Auszählung zeigt einen Weg, den Gleichstand aufzulösen. Ein anderer Weg führt zu einem anderen Ergebnis.
count-nobody-elected = Niemand ist gewählt, denn { $cause }.
count-nobody-is-elected = Niemand ist gewählt.
count-hold-run-off-between = Führen Sie eine Stichwahl zwischen { $run_off } durch.
count-elected = Gewählt
count-tied-elected = Gleichstand, gewählt
count-tied = Gleichstand
count-result = Ergebnis
count-first-choices-counted = { $quota ->
    [one] Die ersten Präferenzen werden gezählt. Die Quote für einen Sitz beträgt { $quota } Stimme.
   *[other] Die ersten Präferenzen werden gezählt. Die Quote für einen Sitz beträgt { $quota } Stimmen.
  }
count-stage = Schritt { $number }
count-lost-rounding = (durch Rundung verloren)
count-same-surplus-decides = { $tied } haben denselben Überschuss; { $rule } entscheidet, welcher zuerst übertragen wird.
count-tied-fewest-votes = { $tied } liegen mit den wenigsten Stimmen gleichauf; { $rule } entscheidet zwischen ihnen.
count-vote-votes-more = { $votes ->
    [one] { $name } liegt { $votes } Stimme über der Quote, daher gibt jeder dieser Stimmzettel einen Teil seines Werts weiter.
   *[other] { $name } liegt { $votes } Stimmen über der Quote, daher gibt jeder dieser Stimmzettel einen Teil seines Werts weiter.
  }
count-fewest-votes-eliminated = { $name } hat die wenigsten Stimmen ({ $votes }) und scheidet aus.
count-gets-from-ballot-ballots = { $ballots ->
    [one] { $name } erhält { $gain } aus { $ballots } Stimmzettel
   *[other] { $name } erhält { $gain } aus { $ballots } Stimmzetteln
  }
language-sentence = { $words }.
count-vote-votes = { $votes ->
    [one] { $votes } Stimme
   *[other] { $votes } Stimmen
  }
count-no-further-choice = { $ballots ->
    [one] Auf { $ballots } Stimmzettel im Wert von { $worth } steht keine weitere Präferenz.
   *[other] Auf { $ballots } Stimmzetteln im Wert von { $worth } steht keine weitere Präferenz.
  }
count-stage-stage = Schritt { $stage }
count-reaches-quota-reach = { $count ->
    [one] { $names } erreicht die Quote und ist gewählt.
   *[other] { $names } erreichen die Quote und sind gewählt.
  }
count-reaches-reach-quota = { $count ->
    [one] { $names } erreicht die Quote und wäre gewählt.
   *[other] { $names } erreichen die Quote und wären gewählt.
  }
count-elected-without-quota = { $count ->
    [one] { $names } ist ohne die Quote gewählt, da nicht mehr Optionen übrig sind als Sitze.
   *[other] { $names } sind ohne die Quote gewählt, da nicht mehr Optionen übrig sind als Sitze.
  }
count-would-elected-without = Da nicht mehr Optionen übrig sind als Sitze, fiele die Wahl auch ohne die Quote auf { $names }.
count-chart-exhausted = Keine weitere Präferenz
count-answer = Antwort
count-share-weight = Anteil nach Stimmgewicht
count-share = Anteil
count-cost = Kosten in { $currency }
count-yes = Ja
count-heading-cost = Kosten
count-every-voter-share = Alle Abstimmenden haben einen Anteil am Budget. Eine Option wird nur finanziert, wenn ihre Unterstützer sie noch bezahlen können.
count-only-votes-funded = Angezeigt werden nur die Stimmen der finanzierten Optionen.
count-author-chose-only = { $voters ->
    [one] Der Antragsteller hat die einzige stimmberechtigte Person ausgewählt.
   *[other] Der Antragsteller hat die { $voters } Stimmberechtigten ausgewählt.
  }
count-abstained = Enthaltungen: { $abstained }.
count-vote-secret-ballots = Die Abstimmung war geheim: Die Stimmzettel sind verschlüsselt; die Nachweise hat noch niemand außerhalb des Projekts geprüft.
count-with-gain = { $votes } (+{ $gained })
count-count = Die Auszählung von { $id }
count-stage-index = Schritt { $index }
count-unreadable = Diese Auszählung lässt sich nicht lesen. Der Grund steht im Log des Servers.
count-votes-count-only-quorum = Stimmen, die nur für das Quorum zählen: { $left_out_count }
count-how-votes-moved = Wie die Stimmen gewandert sind
count-how-votes-moved-from = Wie die Stimmen von Runde zu Runde gewandert sind. Die Tabelle oben enthält dieselben Zahlen.
count-no = Nein

## decision

decision-no-quorum-too = nicht beschlussfähig: zu wenige haben teilgenommen
decision-no-consensus-neither = keine Einigung: keine Seite hat die nötige Mehrheit erreicht
decision-escalated-policys-arbiter = weitergeleitet: die in den Regeln bestimmte Schiedsstelle muss entscheiden
decision-halted-too-many = angehalten: zu viele Abstimmende sind als auffällig markiert, daher muss ein Administrator die Abstimmung prüfen
decision-expired-deadline-passed = abgelaufen: die Frist endete vor Beginn der Abstimmung
decision-contested-count-omits-ballots = strittig: die Auszählung lässt Stimmzettel aus
decision-sealed-ballots-still-encrypted = versiegelt: die Stimmzettel sind noch verschlüsselt

## decisions

decisions-all = Alle
decisions-open = Offen
decisions-decisions = Beschlüsse
decisions-minutes = Protokoll
decisions-outcomes = Wirkung
decisions-meetings = Versammlungen
decisions-drafts = Entwürfe
decisions-there-nothing-here-yet = Hier gibt es noch nichts.
decisions-show-older-ones = Ältere anzeigen

## delegate

delegate-everything = Alles
delegate-critical-proposals = Kritische Anträge
delegate-standard-proposals = Normale Anträge
delegate-scope-decisions = Beschlussanträge
delegate-subject-everything = allen Anträgen
delegate-proposals = Anträgen der Kategorie „{ $category }“
delegate-decision-proposals = Beschlussanträgen
delegate-proposals-of-type = Anträgen der Art „{ $kind }“
delegate-maybe-others = { $names } und vielleicht weitere
delegate-let-vote-you = Soll { $to } Sie vertreten?
delegate-from-now-vote = Ab jetzt zählt die Stimme von { $to } bei { $subject } auch für Sie, außer Sie stimmen selbst ab. Das gilt nicht für bereits laufende Abstimmungen, nicht für geheime Abstimmungen und nicht für Freigaben.
delegate-if-they-let = Lässt sich diese Person selbst vertreten, vertritt ihre Vertretung auch Sie.
delegate-reader-cannot-vote-present = { $to } hat die Rolle „Leser“ und kann zurzeit nicht abstimmen.
delegate-let-them-vote-me = Stimme übertragen
delegate-cancel = Abbrechen
delegate-let-somebody-vote-you = Sich vertreten lassen
delegate-their-vote-also = Die Stimme Ihrer Vertretung zählt auch für Sie, außer Sie stimmen selbst ab. Das können Sie immer tun. Lässt sich Ihre Vertretung selbst vertreten, wird auch Ihre Stimme weitergegeben.
delegate-choose-who-votes-you = Wählen Sie, wer Sie vertritt.
delegate-what = Wofür soll das gelten?
delegate-continue = Weiter
delegate-you-must-still = { $count ->
    [one] Bei dieser laufenden Abstimmung <b>müssen Sie noch selbst abstimmen</b>:
   *[other] Bei diesen laufenden Abstimmungen <b>müssen Sie noch selbst abstimmen</b>:
  }
delegate-open-vote-keeps = In einer laufenden Abstimmung vertritt Sie weiterhin, wer Sie zu deren Beginn vertreten hat. Wenn Sie das nicht möchten, stimmen Sie selbst ab:
delegate-votes-you = { $delegate } vertritt Sie.

## draft

draft-editors = Redaktion
draft-by = Von { $owner }
draft-untitled-draft = Entwurf ohne Titel
draft-comment-comments = { $count ->
    [one] { $count } Kommentar
   *[other] { $count } Kommentare
  }
draft-open-suggestion-open-suggestions = { $count ->
    [one] { $count } offener Vorschlag
   *[other] { $count } offene Vorschläge
  }
draft-draft-deleted = Dieser Entwurf wurde gelöscht
draft-owner-manager-deleted-expired = Sein Verfasser oder ein Verwalter hat ihn gelöscht, oder er ist abgelaufen.
draft-see-all-drafts = Alle Entwürfe ansehen
draft-choose-editors = Redaktion auswählen
draft-owner-cannot-submit = { $owner } kann diesen Entwurf nicht mehr einreichen.
draft-take-over = Entwurf übernehmen
draft-back = Zurück zu { $title }
draft-editors-change-text = Die Redaktion ändert den Text und übernimmt Vorschläge oder lehnt sie ab. Nur Sie können den Entwurf einreichen. Der Antrag nennt die Mitglieder der Redaktion.
draft-save-editors = Redaktion speichern
draft-only-owner-can = Nur der Verfasser kann die Redaktion auswählen, bis der Entwurf eingereicht ist.
draft-kept-copies = Gesicherte Kopien
draft-draft-no-history = Ein Entwurf hat keinen Verlauf: Gelöschte Wörter sind weg. Die Redaktion kann eine Kopie der Texte sichern und später wieder einsetzen.
draft-name-copy = Name der Kopie
draft-keep-copy = Kopie sichern
draft-there-no-copies-yet = Es gibt noch keine Kopien.
draft-unnamed-copy = Kopie ohne Namen
draft-kept = Gesichert von { $author }.
draft-options = Optionen
draft-replace-texts-draft = Die Texte des Entwurfs durch diese Kopie ersetzen? Die jetzigen Texte sind dann weg, außer Sie haben eine Kopie davon gesichert.
draft-put-copy-back = Diese Kopie einsetzen
draft-draft-these-texts = Der Entwurf enthält diese Texte.
draft-delete-copy-everybody = Diese Kopie für alle löschen?
draft-delete-copy = Kopie löschen
draft-submitted = Eingereicht als <a>{ $id }</a>.
draft-draft = <a>Entwurf</a> von { $owner }
draft-draft-by-with-owner-editors = <a>Entwurf</a> von { $owner }, mit { $editors }
draft-draft-submitted-cannot = Dieser Entwurf wurde als <a>{ $proposal_id }</a> eingereicht und kann nicht mehr geändert werden.
draft-some-changes-not-submitted = Einige Änderungen wurden nicht eingereicht.
draft-they-arrived-too = Sie kamen zu spät an, daher weicht der Text unten vom Antrag ab.
draft-page-only-shows = Diese Seite zeigt den Entwurf nur an. Zum Ändern nutzen Sie { $command } oder den Browser, in dem Sie beigetreten sind.
draft-suggest-change-type = Um eine Änderung vorzuschlagen, schreiben Sie sie in den Text. Die Redaktion entscheidet darüber.
draft-up-date = Aktuell
draft-saving = Wird gespeichert …
draft-saved-several-servers = Auf mehreren Servern gespeichert
draft-saved-one-server = Auf einem Server gespeichert
draft-connecting = Wird verbunden …
draft-not-sent-yet = Noch nicht gesendet
draft-your-suggestion-sent = Ihr Vorschlag wurde gesendet
draft-saved-only-device = Nur auf diesem Gerät gespeichert. Es wird gesendet, sobald ein Server antwortet.
draft-not-saved-keep = Nicht gespeichert. Lassen Sie diese Seite offen, bis ein Server antwortet.
draft-no-server-answers = Kein Server antwortet. Sie können weiterschreiben.
draft-server-lacks-your = Diesem Server fehlen Ihre letzten Änderungen. Sie bleiben auf dieser Seite, bis er sie hat.
draft-not-accepted = Nicht akzeptiert: { $refusal }.
draft-this-draft-was-deleted = Dieser Entwurf wurde gelöscht.
draft-suggest = Vorschlagen
draft-discard = Verwerfen
draft-use-servers-text = Text dieses Servers nehmen
draft-comment = Kommentieren
draft-change-draft-turn-javascript = Schalten Sie JavaScript ein, um einen Entwurf zu ändern.
draft-show-how-text = Vorschau des Textes anzeigen
draft-there-no-text-yet = Es gibt noch keinen Text.
draft-how-do-people-answer = Wie wird geantwortet?
draft-how-long-can = Wie lange kann abgestimmt werden?
draft-go-submit = Weiter zum Einreichen
draft-you-choose-other = Danach wählen Sie die übrigen Einstellungen und prüfen alles, bevor Sie unterschreiben.
draft-suggestions = Vorschläge
draft-show-decided = Erledigte anzeigen ({ $count })
draft-comments = Kommentare
draft-there-no-comments-yet = Es gibt noch keine Kommentare.
draft-comment-some-words = Um eine Stelle zu kommentieren, markieren Sie sie im Text.
draft-your-comment = Ihr Kommentar
draft-support = Unterstützung
draft-supporters-not-shown = Während einer verborgenen oder geheimen Abstimmung werden Unterstützer nicht angezeigt.
draft-withdraw-my-support = Nicht mehr unterstützen
draft-support-draft = Entwurf unterstützen
draft-this-draft = Dieser Entwurf
draft-only-members-your = Nur Mitglieder Ihrer Gruppe sehen ihn, und nichts darin ist unterschrieben.
draft-deleted-unless-somebody-changes = Er wird am { $day } gelöscht, wenn ihn niemand ändert.
draft-deleted = Er wird am { $day } gelöscht.
draft-delete-draft-everybody = Diesen Entwurf samt Kommentaren für alle löschen? Das lässt sich nicht rückgängig machen.
draft-delete-draft = Entwurf löschen
draft-drafts = Entwürfe
draft-draft-members-write = In einem Entwurf schreiben Mitglieder gemeinsam an einem Antrag, bevor der Verfasser ihn einreicht. Alle in Ihrer Gruppe können ihn lesen, kommentieren und Änderungen vorschlagen.
draft-title-new-draft = Titel eines neuen Entwurfs
draft-start-draft = Entwurf anlegen
draft-there-no-drafts-yet = Es gibt noch keine Entwürfe.
draft-being-written = In Arbeit
draft-text-yours-only-device = Dieser Text von Ihnen ist nur auf diesem Gerät
draft-could-not-saved = Er konnte nicht gespeichert werden. Kopieren Sie, was Sie noch brauchen.
draft-remove-from-device = Vom Gerät entfernen

## effect

effect-effect = Die Wirkung
effect-author-expects = Der Antragsteller erwartet:
effect-report-due = Ein Bericht ist am { $at } fällig.
effect-report-due-after = Ein Bericht ist { $time } nach dem Ende der Abstimmung fällig.
effect-reports-had-intended-effect = { $by } berichtet, dass die beabsichtigte Wirkung eingetreten ist.
effect-reports-did-not = { $by } berichtet, dass die beabsichtigte Wirkung nicht eingetreten ist.
effect-report-effect = Über die Wirkung berichten
effect-conflict = der Vorschlag wurde angenommen, hat aber nichts geändert, weil { $later } inzwischen dasselbe geändert hat
parameter-unset = (nicht gesetzt)
parameter-sets-from-to = dies setzt { $name } von { $from } auf { $to }
parameter-sets-to = dies setzt { $name } auf { $to }
parameter-if-version = wenn { $name } noch die Version { $version } hat
parameter-overwrites = auch wenn ein späterer Vorschlag dies geändert hat
effect-only-looks-like-change = dies sieht aus wie eine Änderung des Clusters, ändert aber nichts in Aegis
effect-unknown-document = diese Version von Aegis kann nicht erkennen, was der Antrag bewirkt
effect-committee = bei Annahme ändert sich das Komitee, das alle Beschlüsse beglaubigt
effect-deciders = bei Annahme entscheiden andere Teilnehmer über alles, was sämtliche Bereiche betrifft
effect-meeting-rules = bei Annahme entscheiden Versammlungen dieses Bereichs nach diesen Regeln, mit eigenem Quorum
effect-signing-keys = bei Annahme erhält jeder Signierdienst einen neuen Schlüssel
effect-experiment = bei Annahme erlaubt oder verbietet der Cluster ein Experiment
effect-policies = bei Annahme wird über spätere Anträge nach neuen Regeln entschieden
effect-category-policy = bei Annahme gelten für die Anträge einer Kategorie andere Regeln
effect-module = bei Annahme vermerkt der Cluster ein Modul als ein- oder ausgeschaltet
effect-report-weights = bei Annahme gehen spätere Berichte von Orakeln mit anderen Gewichten in die Stimmkraft ein
effect-rollback = bei Annahme werden die Änderungen von { $target } rückgängig gemacht
effect-agent-active = bei Annahme erhält der Teilnehmer { $target } seine Rechte zurück
effect-agent-removed = bei Annahme wird der Teilnehmer { $target } entfernt
effect-agent-restricted = bei Annahme werden die Rechte des Teilnehmers { $target } eingeschränkt
effect-agent-quarantined = bei Annahme kommt der Teilnehmer { $target } in Quarantäne
effect-agent-escalated = bei Annahme wird der Teilnehmer { $target } gesperrt und sein Fall weitergeleitet
effect-agent-terminated = bei Annahme wird der Teilnehmer { $target } endgültig ausgeschlossen

## election

election-no-other-option-vote = keine weitere Option hat eine Stimme
election-no-other-option = keine weitere Option hat die nötige Mehrheit
election-no-other-option-ahead = keine weitere Option liegt vor „Keine davon“
election-wins = { $winner } gewinnt
election-tie-between = Gleichstand zwischen { $tied }
election-wins-by-rule = { $winner } gewinnt nach der Regel für Gleichstand
election-could-have-won = Wäre ein Gleichstand anders aufgelöst worden, wäre ein Sieg für { $others } möglich gewesen.
election-seats-filled = { $filled } von { $seats } Sitzen besetzt
election-seats-filled-tie = { $filled } von { $seats } Sitzen besetzt, mit Gleichstand
election-wins-winner = { $winner } gewinnt.
election-elected = Gewählt: { $names }.
election-seat-stays-seats = { $seats ->
    [one] { $seats } Sitz bleibt unbesetzt, denn { $reason }.
   *[other] { $seats } Sitze bleiben unbesetzt, denn { $reason }.
  }
election-tied = { $tied } liegen gleichauf.
election-tied-seat-seats = { $seats ->
    [one] { $tied } liegen bei der Wahl für den Sitz gleichauf.
   *[other] { $tied } liegen bei der Wahl für die { $seats } Sitze gleichauf.
  }
election-tied-last-seat-seats = { $seats ->
    [one] { $tied } liegen beim letzten Sitz gleichauf.
   *[other] { $tied } liegen bei den letzten { $seats } Sitzen gleichauf.
  }
election-vote-tie-decides-nothing = In dieser Abstimmung entscheidet ein Gleichstand nichts.
election-rule-ties-wins = Nach der Regel für Gleichstand gewinnt { $names }.
election-rule-ties-elected = { $count ->
    [one] Nach der Regel für Gleichstand ist { $names } gewählt.
   *[other] Nach der Regel für Gleichstand sind { $names } gewählt.
  }
election-tie-decides-nothing = Ein Gleichstand entscheidet nichts.
election-if-nothing-else = Lässt sich ein Gleichstand nicht anders auflösen, gewinnt die zuerst genannte Option.
election-if-nothing-else-separates = Lässt sich ein Gleichstand nicht anders auflösen, gewinnen die Optionen in dieser Reihenfolge: { $order }.

## export

export-export-everything = Alles exportieren
export-only-members-can = Nur Mitglieder können hier ihre Gruppe exportieren.
export-export-your-groups = Der Export enthält die Mitglieder, Anträge, Entwürfe, Kommentare, Protokolle und Beschlüsse Ihrer Gruppe samt den unterschriebenen Stimmzetteln. Alle können ihn ohne diese Website prüfen. Antworten, die vor Ihnen verborgen sind, enthält er nicht.
export-decisions-whose-ballots = Beschlüsse, deren Stimmzettel gelöscht wurden: { $decisions_without_ballots }. Nur ein früherer Export enthält diese Stimmzettel. Bewahren Sie also auch ihn auf.
export-your-group-too = Ihre Gruppe hat zu viele Daten für einen Download. Für diesen Befehl gibt es keine Grenze:
export-save-export = Export speichern
export-can-take-minute = Das kann eine Minute dauern. In der Datei steht, wer wie abgestimmt hat. Bewahren Sie sie sicher auf.
export-check = Export prüfen
export-unpack-file-get = Entpacken Sie die Datei. Lassen Sie sich die Datei { $file } von einer Vertrauensperson geben, und führen Sie aus:

## follow-up

follow-up-what-you-can-do = Was Sie tun können
follow-up-appeal-against-decision = Einspruch gegen diesen Beschluss einlegen
follow-up-possible-until = Das ist bis { $until } möglich.
follow-up-cancel-proposal = Diesen Antrag annullieren
follow-up-propose-copy = Als Kopie neu beantragen

## fork

cluster-fork-detail = Ein Knoten hat gelogen oder wurde auf einen älteren Stand seiner Daten zurückgesetzt.
cluster-forked = Der Verlauf des Clusters hat sich gespalten.
cluster-gigabytes = { $size } GB
cluster-free-disk = Freier Speicher
cluster-version = Version
cluster-what-to-do = Was zu tun ist
cluster-page-cut-off = Diese Seite erhält keine Antwort von { $node }.
cluster-try-other-node = Sie zeigt den Stand von { $now }. Ein anderer Knoten weiß vielleicht mehr.
cluster-raft-log = Das Log (Raft)
cluster-pbft-committee = Das Komitee (PBFT)
cluster-leads-in-term = { $node } führt in Amtszeit { $term }.
cluster-nobody-leads-in-term = In Amtszeit { $term } führt kein Knoten.
cluster-committed-up-to = Eine Mehrheit hat das Log bis Eintrag { $entry } gespeichert.
cluster-newest-entry = Neuester Eintrag
cluster-seat = Sitz
cluster-primary = Primärer Sitz
cluster-signing = Unterschreibt
cluster-last-signed = Zuletzt unterschrieben
cluster-signatures-needed = { $quorum } von { $seats } Sitzen müssen jeweils unterschreiben.
cluster-epoch-and-view = Dies ist Epoche { $epoch }, Sicht { $view }.
cluster-waiting-for-certificate = Noch ohne Zertifikat: { $count }
cluster-last-minutes = Die letzten Minuten
cluster-certificates = Zertifikate

## home

home-nothing-open-voting = Zurzeit läuft keine Abstimmung
home-open-votes = Laufende Abstimmungen
home-more-votes-open = Es laufen weitere Abstimmungen
home-many-things-wait-you = Vieles wartet auf Sie
home-nothing-waits-you = Nichts wartet auf Sie
home-one-thing-waits = { $count ->
    [one] Eine Sache wartet auf Sie
   *[other] { $count } Dinge warten auf Sie
  }
home-votes-you-unless = { $delegate } vertritt Sie, außer Sie stimmen selbst ab.
home-asks-your-approval = { $person } bittet Sie um Freigabe.
home-asks-approval = { $person } bittet um Freigabe.
home-administrator-proposes = Ein Administrator stellt den Antrag.
home-proposes = { $person } stellt den Antrag.
home-approval = Freigabe
home-vote-now-meeting = Jetzt in der Versammlung abstimmen
home-kind-vote = Abstimmung
home-voted = { $voted ->
    [one] { $voted } von { $size } hat abgestimmt
   *[other] { $voted } von { $size } haben abgestimmt
  }
home-your-group-will = Ihre Gruppe wird am { $at } mit all ihren Beschlüssen gelöscht. Bis dahin kann ein Inhaber das stoppen, und Sie können <a>eine Kopie speichern</a>.
home-you-will-find = Hier finden Sie künftig Abstimmungen und Freigaben.
home-see-all-decisions = Alle Beschlüsse ansehen
home-until = Bis { $until }
home-see-all-open-votes = Alle laufenden Abstimmungen ansehen
home-meetings = Versammlungen
home-you-voted = Sie haben abgestimmt
home-ballots-lost = Bei der Wiederherstellung gingen Ihre Stimmen zu diesen Vorschlägen verloren
home-you-can-read = Diese Anträge können Sie lesen, aber andere entscheiden darüber.
home-decided-lately = Kürzlich entschieden
home-propose-something = Antrag stellen
home-do-you-want = Möchten Sie benachrichtigt werden, wenn eine Abstimmung beginnt?
home-enter-your-address = Adresse eingeben
home-you-can-read-what = Sie können lesen, was alle lesen dürfen. Um abzustimmen, öffnen Sie den Link Ihrer Einladung in diesem Browser. Wenn Sie sich abgemeldet haben oder einen Wiederherstellungscode haben, gehen Sie zu <a>Ihre Schlüssel</a>.
home-did-you-come = Kommen Sie aus einem E-Mail-Programm? Es hat vielleicht einen eigenen Browser. Kopieren Sie den Link in den Browser, in dem Sie beigetreten sind.

## invite

invite-invite-people = Personen einladen
invite-here-only-operator = Hier lädt nur der Betreiber Personen ein.
invite-only-owners-managers = Nur Inhaber und Verwalter laden Personen ein.
invite-see-members = Mitglieder ansehen
invite-invited = Eingeladen: { $invited }.
invite-links-go-out-mail = Links, die per E-Mail verschickt werden: { $mailed }.
invite-send-each-link = Senden Sie jeden Link unten an die jeweilige Person und an niemanden sonst: Wer ihn öffnet, tritt unter diesem Namen bei.
invite-download-links-table = Links als Tabelle laden
invite-names = Namen
invite-one-person-each = Eine Person pro Zeile. Sie können eine E-Mail-Adresse anfügen, etwa: Anna Berger, anna@example.org
invite-list-members = Oder eine Mitgliederliste
invite-excel-file-xlsx = Eine Excel-Datei (.xlsx) oder eine CSV-Datei, bis 20 MB.
invite-encoding = Zeichenkodierung einer CSV-Datei
invite-change-encoding-if-refused = Ändern Sie dies nur, wenn die Datei abgelehnt wird. Prüfen Sie dann, ob die Namen richtig aussehen.
invite-check-before-you-invite = Vor dem Einladen prüfen
invite-nobody-invited-yet = Noch ist niemand eingeladen
invite-lines-correct-first = Zuerst zu korrigierende Zeilen: { $problems }
invite-invite = Einzuladen
invite-invited-before = Schon eingeladen
invite-members-already = Schon Mitglied
invite-name = Name
invite-what-happens = Was geschieht
invite-gets-link = Erhält einen Link
invite-link-already = Hat schon einen Link
invite-member-already = Ist schon Mitglied
invite-removed-gets-no-link = Wurde entfernt und erhält keinen Link
invite-weight = Stimmgewicht { $weight }
invite-table-shows-only = Die Tabelle zeigt nur die ersten Zeilen.
invite-button = Einladen
invite-these-other-people = Andere Personen gleichen Namens
invite-removed-back = Entfernte Mitglieder wieder einladen
invite-back = Zurück
invite-not-joined-yet = Noch nicht beigetreten: { $waiting }
invite-search-name = Nach Namen suchen
invite-invited-by-on-asker-created = Am { $created } hat { $asker } die Einladung erstellt.
invite-new-key-asked = Am { $created } hat { $asker } einen neuen Schlüssel angefordert.
invite-link-works-until = Der Link gilt bis { $until }.
invite-link-expired = Der Link ist abgelaufen.
invite-goes-out-mail = Er wird per E-Mail verschickt.
invite-not-mailed-address = Er wurde nicht verschickt: Diese Adresse hat ihre einzige E-Mail schon erhalten.
invite-not-mailed-todays = Er wurde nicht verschickt: Die E-Mails für heute sind aufgebraucht. Laden Sie dieselben Personen morgen erneut ein.
invite-not-mailed-address-not = Er wurde nicht verschickt: Die Adresse ist ungültig.
invite-show-message = Nachricht anzeigen
invite-copy-message = Nachricht kopieren
invite-create-new-link = Einen neuen Link erstellen? Der bisherige gilt dann nicht mehr.
invite-new-link = Neuer Link
invite-revoke-link-stops = Diesen Link widerrufen? Er gilt dann sofort nicht mehr.
invite-revoke = Widerrufen
invite-copied = Kopiert.
invite-these-first-search = Das sind die ersten von { $matches }. Weitere finden Sie über die Suche.
invite-nobody-name-waiting = Es wartet niemand mit diesem Namen.
invite-joined = Beigetreten: { $joined }
invite-these-joined-last = Diese Personen sind zuletzt beigetreten.
invite-see-all-members = Alle Mitglieder ansehen
invite-turn-javascript-page = Schalten Sie JavaScript für diese Seite ein. Ihr Browser unterschreibt Ihre Anfragen, und sein Schlüssel verlässt ihn nie.
invite-browser-does-not = Dieser Browser weiß nicht, wo man beitritt. Geben Sie die Adresse zuerst unter <a>Ihre Schlüssel</a> ein.
invite-service-creates-links = Der Dienst, der die Links erstellt, antwortet nicht. Versuchen Sie es gleich noch einmal.
invite-language = Sprache der Einladungen

## inviting

inviting-operator = der Betreiber
invite-message =
    Guten Tag { $name },

    Sie sind eingeladen, bei { $group } mit abzustimmen. Öffnen Sie diesen Link auf dem Handy oder Computer, auf dem Sie abstimmen möchten, und wählen Sie „Beitreten“. Der Link ist nur für Sie und gilt bis { $until }.

    { $link }
keys-replacement-message =
    Guten Tag { $name },

    mit diesem Link können Sie bei { $group } wieder abstimmen. Öffnen Sie ihn auf Ihrem neuen Handy oder Computer. Er ist nur für Sie. Ihr neues Gerät funktioniert erst, wenn nach dem Öffnen zwei Tage vergangen sind.

    { $link }

## join

join-use-recovery-code = Wiederherstellungscode verwenden
join-join = { $cluster } beitreten
join-turn-javascript-browser = Schalten Sie JavaScript ein, damit dieser Browser Ihren Schlüssel speichern kann.
join-copy-whole-address = Oder kopieren Sie die ganze Adresse dieser Seite und führen Sie { $command } aus.
join-page-open-inside = Diese Seite ist in { $app } geöffnet
join-your-key-would = Ihr Schlüssel bliebe in dieser App, und in Ihrem gewohnten Browser könnten Sie nicht abstimmen. Wählen Sie im Menü der App <b>Im Browser öffnen</b>, oder kopieren Sie den Link in Ihren gewohnten Browser.
join-you-join = Sie treten als <b>{ $name }</b> bei.
join-you-add-device = Sie fügen dieses Gerät für <b>{ $name }</b> hinzu. Nach einem Tag können Sie damit abstimmen. Bis dahin können Sie es auf Ihrem anderen Gerät ablehnen.
join-link-gives-new = Mit diesem Link erhält <b>{ $name }</b> einen neuen Schlüssel anstelle eines verlorenen. Der Schlüssel gilt nach zwei Tagen. Bis dahin können Sie ihn auf jedem Ihrer bisherigen Geräte ablehnen.
join-there-no-password = Es gibt kein Passwort. Dieser Browser speichert einen Schlüssel für Sie und unterschreibt damit Ihre Stimmen.
join-somebody-else-uses = Diesen Browser nutzt noch jemand anderes. Beide Schlüssel bleiben hier, und Sie wechseln unter <b>Ihre Schlüssel</b> zwischen ihnen. Sie beide könnten dann im Namen der jeweils anderen Person abstimmen.
join-button = Beitreten
join-join-here-anyway = Trotzdem hier beitreten
join-join-browser-which = Treten Sie in dem Browser bei, in dem Sie abstimmen werden. Ein privates Fenster vergisst den Schlüssel, und eine E-Mail-App hat vielleicht einen eigenen Browser.
join-recovery-code = Wiederherstellungscode
join-recovery-code-26 = Ein Wiederherstellungscode hat 26 Buchstaben und Ziffern. Prüfen Sie, ob Sie alle eingegeben haben.
join-code-does-not = Dieser Code funktioniert nicht. Prüfen Sie jedes Zeichen, und geben Sie auch Ihre Kennung ein, falls sie neben dem Code steht. Ein widerrufener Code funktioniert nie wieder.
join-page-cannot-find = Diese Seite kann nicht feststellen, wem der Code gehört. Geben Sie die Kennung ein, die neben Ihrem Code steht.
join-your-id = Ihre Kennung
join-use-code = Code verwenden
join-without-code-ask = Wenn Sie keinen Code haben, bitten Sie die Person, die Sie eingeladen hat, um einen neuen Link. Ihre bisherigen Stimmen bleiben gültig.
join-code-right = Dieser Code ist richtig.
join-code-right-but = Dieser Code ist richtig, aber seine Wartezeit läuft noch.
join-you-do-not = Sie brauchen ihn jetzt nicht, denn dieser Browser hat <a>einen Schlüssel von Ihnen</a>.
join-one-moment = Einen Moment …
join-you-joined = Sie sind beigetreten.
join-your-key-wait = Ihr Schlüssel hat eine Wartezeit
join-works-from = Er gilt ab <b>{ $from }</b>.
join-you-can-close = Sie können diese Seite schließen. Öffnen Sie nach diesem Zeitpunkt eine beliebige Seite von { $cluster } in diesem Browser, dann können Sie abstimmen.
join-delay-gives-you = Die Wartezeit gibt Ihnen Gelegenheit, einen fremden Schlüssel abzulehnen. Endet eine Abstimmung früher, bitten Sie den Betreiber dieser Website, Ihren Schlüssel sofort freizugeben.
join-link-no-invitation = Dieser Link enthält keine Einladung. Öffnen Sie den ganzen Link, den Sie erhalten haben, auch den Teil nach { $code }. Wenn Sie schon einmal „Beitreten“ gedrückt haben, öffnen Sie den Link erneut in diesem Browser.
join-invitation-expired-ask = Diese Einladung ist abgelaufen. Bitten Sie um eine neue.
join-link-expired-create = Dieser Link ist abgelaufen. Erstellen Sie auf Ihrem anderen Gerät einen neuen.
join-invitation-used-already = Diese Einladung wurde schon in einem anderen Browser verwendet. Stimmen Sie dort ab, oder bitten Sie um eine neue Einladung.
join-if-you-joined = Wenn Sie schon beigetreten sind, können Sie <a>Ihren Wiederherstellungscode verwenden</a>.
join-you-could-not-join = Sie konnten nicht beitreten: { $refusal }.
join-server-does-not = Der Server antwortet gerade nicht. Nichts geht verloren: Versuchen Sie es gleich noch einmal in diesem Browser.
join-clock-device-wrong = Die Uhr dieses Geräts geht falsch. Sie zeigt { $device-time }, richtig ist aber { $true-time }. Lassen Sie Datum und Uhrzeit in den Geräteeinstellungen automatisch stellen, und versuchen Sie es erneut.
join-try-again = Erneut versuchen
join-link-made-another = Dieser Link wurde für eine andere Website erstellt. Sagen Sie das der Person, die Sie eingeladen hat.
join-browser-too-old = Dieser Browser ist zu alt, um einen Schlüssel zu erstellen. Aktualisieren Sie ihn, oder öffnen Sie diese Seite in Chrome 137, Edge 137, Firefox 136, Safari 17 oder einer neueren Version.
join-browser-cannot-keep = Dieser Browser kann keinen Schlüssel speichern. Nutzen Sie ein normales statt eines privaten Fensters, und erlauben Sie Cookies für diese Website. Nehmen Sie auf einem iPhone im Blockierungsmodus diese Website davon aus. Firefox braucht Version 136 oder neuer.
join-browsers-only-keep = Browser speichern Schlüssel nur für Seiten mit HTTPS. Bitten Sie den Betreiber von { $cluster } um eine Adresse, die mit { $code } beginnt.
join-copy-link-another-browser = Link für anderen Browser kopieren
join-copied = Kopiert.
join-browser-does-not = Dieser Browser erlaubt Seiten das Kopieren nicht.

## joining

joining-key = diesen Schlüssel

## keys

keys-your-recovery-code = Ihr Wiederherstellungscode
keys-make-recovery-code = Schalten Sie JavaScript ein, um einen Wiederherstellungscode zu erstellen.
keys-server-does-not = Der Server antwortet gerade nicht. Versuchen Sie es gleich noch einmal.
keys-browser-no-key = Dieser Browser hat keinen Schlüssel von Ihnen. Gehen Sie zu <a>Ihre Schlüssel</a>.
keys-making-your-code = Ihr Code wird erstellt …
keys-you-can-vote = Sie können jetzt in diesem Browser abstimmen. Wenn Sie dieses Gerät verlieren oder die Browserdaten löschen, können Sie mit einem Wiederherstellungscode wieder abstimmen. Wenn Sie schon einen Code haben, gilt er weiter.
keys-make-a-recovery-code = Code erstellen
keys-not-now = Jetzt nicht
keys-browser-can-forget = Ein Browser kann Ihren Schlüssel vergessen, etwa wenn Sie die Website eine Woche lang nicht besuchen. Mit diesem Code können Sie wieder abstimmen. Drucken Sie ihn aus, schreiben Sie ihn auf, oder kopieren Sie ihn in Ihren Passwortmanager.
keys-recovery-code = Wiederherstellungscode von <b>{ $name }</b> für { $title }
keys-use-open = Um ihn zu verwenden, öffnen Sie <b>{ $address }</b>
keys-works-from = Er gilt ab { $from }.
keys-whoever-code-can = Wer diesen Code hat, kann in Ihrem Namen abstimmen. Halten Sie ihn geheim.
keys-if-page-asks = Falls die Seite nach Ihrer Kennung fragt: { $agent_id }
keys-copy = Kopieren
keys-print = Drucken
keys-copied-paste-where = Kopiert. Fügen Sie ihn dort ein, wo Sie ihn wiederfinden.
keys-i-saved-code = Ich habe den Code gesichert
keys-after-code-never = Danach wird der Code nie wieder angezeigt.
keys-clock-device-wrong = Die Uhr dieses Geräts geht falsch, daher können Sie sich nicht anmelden. Lassen Sie Datum und Uhrzeit automatisch stellen, und laden Sie diese Seite neu.
keys-key-browser-does = Der Schlüssel in diesem Browser gilt nicht mehr. Vielleicht wurde er widerrufen. Gehen Sie zu <a>Ihre Schlüssel</a>.
keys-key-lost-in-restore = Der Cluster wurde auf einen Stand zurückgesetzt, zu dem dieser Browser noch keinen Schlüssel hatte. Öffnen Sie Ihre Einladung erneut, oder bitten Sie um eine neue.
keys-you-no-longer = Sie sind nicht mehr Mitglied. Wenn Sie zurückkommen möchten, bitten Sie um eine neue Einladung.
keys-browser-your-key = Dieser Browser hat Ihren Schlüssel, konnte Sie aber nicht anmelden, weil der Server nicht antwortet.
keys-your-key-does = Ihr Schlüssel gilt noch nicht.
keys-see-why = Grund ansehen
keys-new-device-recovery = Mit einem neuen Gerät oder Wiederherstellungscode kann bald in Ihrem Namen abgestimmt werden. Wenn Sie das nicht veranlasst haben, <a>lehnen Sie es ab</a>.
keys-browser-may-forget = Dieser Browser kann Ihren Schlüssel vergessen.
keys-save-recovery-code = Wiederherstellungscode sichern
keys-server-does-not-answer = Der Server antwortet gerade nicht. Laden Sie die Seite gleich noch einmal.
keys-you-take-part = Sie nehmen als <b>{ $name }</b> teil. Jedes Ihrer Geräte hat einen eigenen Schlüssel.
keys-these-pages-sign = Diese Seiten unterschreiben mit Ihrer Schlüsseldatei; { $command } widerruft einen Schlüssel.
keys-you-new-key = Sie haben einen neuen Schlüssel
keys-asked-worked-if = { $asked_by } hat ihn angefordert, und er gilt seit { $used_at }. Wenn er Ihnen gehört, widerrufen Sie das verlorene Gerät. Wenn er Ihnen nicht gehört, widerrufen Sie ihn und informieren Sie den Betreiber dieser Website.
keys-i-checked-my-devices = Ich habe meine Geräte geprüft
keys-did-you-ask = Haben Sie um einen neuen Schlüssel gebeten?
keys-asked-one-you = { $asked_by } hat am { $asked_at } einen für Sie angefordert. Zwei Tage, nachdem jemand den Link geöffnet hat, wird er gültig. Dann kann damit in Ihrem Namen abgestimmt werden. Wenn Sie ihn ablehnen, kann 30 Tage lang kein Inhaber einen weiteren anfordern.
keys-refuse-new-key = Neuen Schlüssel ablehnen
keys-browser = Dieser Browser
keys-device = Gerät
keys-from-link-which = Über einen Link, den ein Inhaber angefordert hat.
keys-added = Hinzugefügt am { $since }.
keys-key = Schlüssel { $id }
keys-rename = Umbenennen
keys-name-device = Name dieses Geräts
keys-save = Speichern
keys-revoke = Widerrufen
keys-revoke-can-never = Möchten Sie { $device } widerrufen? Damit kann dann nie wieder abgestimmt werden. Schon abgegebene Stimmen bleiben gültig.
keys-yes-revoke = Ja, widerrufen
keys-join-open-link = Um beizutreten, öffnen Sie den Link Ihrer Einladung in diesem Browser. Wenn Sie in einem anderen Browser beigetreten sind, fügen Sie diesen dort unter <b>Ihre Schlüssel</b> hinzu.
keys-you-signed-out = Sie haben sich abgemeldet
keys-your-key-still-browser = Ihr Schlüssel ist noch in diesem Browser.
keys-sign = Anmelden
keys-keys-wait = Wartende Schlüssel
keys-if-you-did = Wenn Sie einen dieser Schlüssel nicht selbst hinzugefügt haben, lehnen Sie ihn ab.
keys-waits = Wartet
keys-works-from-from = Gilt ab { $from }
keys-refuse = Ablehnen
keys-another-device = Ein weiteres Gerät
keys-scan-qr-code = Scannen Sie mit dem anderen Gerät einen QR-Code, oder öffnen Sie dort einen Link. Nach einem Tag können Sie mit dem Gerät abstimmen.
keys-qr-code-link = QR-Code des Links
keys-works-10-minutes = Der Link gilt 10 Minuten lang. Zeigen Sie ihn niemandem sonst.
keys-link-other-device = Der Link für das andere Gerät
keys-copied = Kopiert.
keys-add-device = Gerät hinzufügen
keys-you-no-recovery-code = Sie haben keinen Wiederherstellungscode.
keys-you-not-saved = Sie haben Ihren Wiederherstellungscode noch nicht gesichert.
keys-if-browser-loses = Wenn dieser Browser seinen Schlüssel verliert, können Sie mit einem Code auf Papier wieder abstimmen.
keys-you-code-if = Sie haben einen Code. Wenn Sie ihn verloren haben, erstellen Sie einen neuen und widerrufen Sie oben den alten. Ein neuer Code gilt nach einem Tag.
keys-get-recovery-code = Code erhalten
keys-another-device-new = Ein weiteres Gerät oder ein neuer Wiederherstellungscode
keys-browser-needs-address = Dafür braucht der Browser die Adresse der Registrierungsstelle: den Teil eines beliebigen Einladungslinks vor { $code }.
keys-address = Adresse
keys-continue = Weiter
keys-others-who-use-browser = Andere, die diesen Browser nutzen
keys-switch = Zu { $person } wechseln
keys-key-waits-browser = Der Schlüssel von { $person } wartet in diesem Browser.
keys-see-whether-works-yet = Prüfen, ob er schon gilt
keys-whoever-can-use = Wer diesen Browser nutzen kann, kann in Ihrem Namen abstimmen. Um ihn mit einem anderen Mitglied zu teilen, öffnen Sie hier dessen Einladung, oder <a>verwenden Sie dessen Wiederherstellungscode</a>.
keys-sign-out = Abmelden
keys-after-you-sign = Nach dem Abmelden zeigen die Seiten nur, was alle lesen dürfen. Ihr Schlüssel bleibt in diesem Browser.
keys-delete-your-key = Ihren Schlüssel aus diesem Browser löschen
keys-without-another-device = Ohne ein weiteres Gerät oder einen Wiederherstellungscode können Sie nicht abstimmen, bis Sie einen neuen Link erhalten.
keys-yes-delete-key = Ja, Schlüssel löschen
keys-help-lost-device = { $person } bei Geräteverlust helfen
keys-another-device-recovery = Mit einem weiteren Gerät oder einem Wiederherstellungscode braucht die Person keine Hilfe. Andernfalls können Sie einen Ersatzlink erstellen.
keys-whoever-opens-link = Wer den Link öffnet, kann als { $person } abstimmen.
keys-first-make-sure = Vergewissern Sie sich also zuerst, dass wirklich diese Person fragt, etwa durch einen Anruf unter einer Nummer, die Sie kennen.
keys-new-device-works = Das neue Gerät funktioniert erst, wenn nach dem Öffnen des Links zwei Tage vergangen sind. Bis dahin zeigt jedes bisherige Gerät der Person eine Warnung und kann es ablehnen. Alle Mitglieder sehen, dass Sie den Link angefordert haben.
keys-create-replacement-link = Ersatzlink erstellen
keys-cancel = Abbrechen
keys-send-message = Senden Sie diese Nachricht an { $person }
keys-take-back-revoke = Um den Link zurückzunehmen, widerrufen Sie ihn unter <a>Personen einladen</a>.

## languages

languages-language = Sprache
page-translated-by-model = Ein Sprachmodell hat diese Seiten übersetzt, und niemand mit Deutschkenntnissen hat sie geprüft. Im Zweifel <a>lesen Sie sie auf Englisch</a>.

## letter

letter-draft-comments-subject = Neue Kommentare zum Entwurf { $id }
letter-comments-subject = Neue Kommentare zu { $id }
letter-draft-suggestions-subject = Neue Vorschläge zum Entwurf { $id }
letter-suggestions-subject = Neue Vorschläge zu { $id }
letter-draft-both-subject = Neue Kommentare und Vorschläge zum Entwurf { $id }
letter-both-subject = Neue Kommentare und Vorschläge zu { $id }
letter-draft-comments-added = { $comments ->
    [one] Andere haben { $comments } Kommentar zum Entwurf { $id } geschrieben.
   *[other] Andere haben { $comments } Kommentare zum Entwurf { $id } geschrieben.
  }
letter-comments-added = { $comments ->
    [one] Andere haben { $comments } Kommentar zu { $id } geschrieben.
   *[other] Andere haben { $comments } Kommentare zu { $id } geschrieben.
  }
letter-draft-suggestions-added = { $suggestions ->
    [one] Andere haben { $suggestions } Vorschlag zum Entwurf { $id } gemacht.
   *[other] Andere haben { $suggestions } Vorschläge zum Entwurf { $id } gemacht.
  }
letter-suggestions-added = { $suggestions ->
    [one] Andere haben { $suggestions } Vorschlag zu { $id } gemacht.
   *[other] Andere haben { $suggestions } Vorschläge zu { $id } gemacht.
  }
letter-draft-both-added = { $comments ->
    [one] { $suggestions ->
        [one] Andere haben { $comments } Kommentar und { $suggestions } Vorschlag zum Entwurf { $id } geschrieben.
       *[other] Andere haben { $comments } Kommentar und { $suggestions } Vorschläge zum Entwurf { $id } geschrieben.
      }
   *[other] { $suggestions ->
        [one] Andere haben { $comments } Kommentare und { $suggestions } Vorschlag zum Entwurf { $id } geschrieben.
       *[other] Andere haben { $comments } Kommentare und { $suggestions } Vorschläge zum Entwurf { $id } geschrieben.
      }
  }
letter-both-added = { $comments ->
    [one] { $suggestions ->
        [one] Andere haben { $comments } Kommentar und { $suggestions } Vorschlag zu { $id } geschrieben.
       *[other] Andere haben { $comments } Kommentar und { $suggestions } Vorschläge zu { $id } geschrieben.
      }
   *[other] { $suggestions ->
        [one] Andere haben { $comments } Kommentare und { $suggestions } Vorschlag zu { $id } geschrieben.
       *[other] Andere haben { $comments } Kommentare und { $suggestions } Vorschläge zu { $id } geschrieben.
      }
  }
letter-if-you-did = Wenn Sie diese E-Mail nicht erwartet haben, ignorieren Sie sie. Sie erhalten keine weitere.
letter-invitation-subject = Sie sind zum Abstimmen eingeladen
letter-invitation =
    Eine Gruppe, die auf { $site } abstimmt, hat Sie eingeladen.

    1. Um beizutreten, öffnen Sie diesen Link in dem Browser, in dem Sie abstimmen möchten. Er gilt nur einmal. Geben Sie ihn also nicht weiter:

    { $link }

    2. Wenn Sie zu Beginn jeder Abstimmung eine E-Mail möchten, öffnen Sie danach diesen Link im selben Browser:

    { $confirm }
letter-confirmation-subject = Bestätigen Sie Ihre E-Mail-Adresse
letter-confirmation =
    Jemand möchte an diese Adresse E-Mails zu Abstimmungen auf { $site } erhalten. Wenn Sie das waren, öffnen Sie diesen Link und wählen Sie „Bestätigen“:

    { $confirm }
letter-key-requested-subject = Jemand hat in Ihrem Namen einen neuen Schlüssel angefordert
letter-key-requested =
    Ein Inhaber Ihrer Gruppe hat einen Ersatzschlüssel für Sie angefordert. Wer diesen Schlüssel erhält, kann in Ihrem Namen abstimmen. Er kann nach zwei Tagen gültig werden, oder früher, wenn ein Betreiber ihn freigibt.

    Wenn Sie Ihr Gerät verloren und um Hilfe gebeten haben, müssen Sie nichts tun. Wenn nicht, lehnen Sie den Schlüssel jetzt unter „Ihre Schlüssel“ ab, in dem Browser, in dem Sie abstimmen:

    { $keys }
letter-key-added-subject = Ein neuer Schlüssel kann in Ihrem Namen abstimmen
letter-key-added =
    Mit einem neuen Gerät oder Wiederherstellungscode kann jetzt in Ihrem Namen abgestimmt werden.

    Wenn das Gerät oder der Code Ihnen gehört, müssen Sie nichts tun. Wenn nicht, informieren Sie den Betreiber von { $site }, prüfen Sie Ihre laufenden Abstimmungen, und widerrufen Sie den Schlüssel unter „Ihre Schlüssel“:

    { $keys }
letter-erasure-subject = Ihre Texte und Ihre Adresse werden gelöscht
letter-erasure =
    Sie selbst, ein Inhaber Ihrer Gruppe oder der Betreiber von { $site } hat die Löschung Ihrer Texte beauftragt. Das geschieht meist nach sieben Tagen. Dabei wird auch Ihre E-Mail-Adresse gelöscht.

    Sie erhalten dann keine E-Mails zu Abstimmungen und keine Warnung, wenn jemand in Ihrem Namen einen Schlüssel anfordert. Wenn Sie beides weiterhin möchten, geben Sie Ihre Adresse danach erneut ein:

    { $page }
letter-read-answer = Lesen und antworten: { $page }
letter-vote-title = Abstimmung: { $title }
letter-you-called-meeting = Hiermit wird eine Versammlung von { $group } einberufen:
letter-agenda = Tagesordnung:
letter-read-proposals-give-proxy = Anträge lesen oder Vollmacht erteilen: { $page }
letter-meeting-title = Versammlung: { $title }
letter-vote-open = Bei { $group } läuft eine Abstimmung:
letter-everybody-votes-again-round = Bei { $group } stimmen alle erneut ab, in Runde { $round }:
letter-read-vote = Lesen und abstimmen: { $page }
letter-reminder-title = Erinnerung: { $title }
letter-your-vote-still-missing = Bei { $group } fehlt noch Ihre Stimme:
letter-result-title = Ergebnis: { $title }
letter-vote-ended = Bei { $group } ist eine Abstimmung zu Ende gegangen:
letter-see-count-proof = Auszählung und Nachweis ansehen: { $page }
letter-report-title = Bericht: { $title }
letter-your-report-decision-due = Bei { $group } ist Ihr Bericht zu einem Beschluss fällig:
letter-did-effect-you-expected = Hatte er die Wirkung, die Sie erwartet haben?
letter-read-report = Lesen und berichten: { $page }
letter-budget-decided = Das Budget ist beschlossen.
letter-election-result = Ergebnis: { $sentences }
letter-voting-over = Die Abstimmung ist beendet.
letter-footer = Abbestellen: { $unsubscribe }
letter-you-can-vote-until = Sie können bis { $until } abstimmen.

## live

live-show-what-new = Neues anzeigen
live-news-about-page = Neues zu dieser Seite
live-page-may-out-date = Diese Seite ist vielleicht nicht mehr aktuell.
live-you-offline-server = Sie sind offline, oder der Server antwortet nicht. Die Seite versucht es von selbst erneut.
live-page-out-date = Diese Seite ist nicht mehr aktuell.
live-restored = <b>Der Cluster wurde aus einer Sicherung wiederhergestellt</b>: { $at }. Er ist auf diesen Stand zurückgekehrt: { $time }. Was dazwischen geschah, ist verloren.

## look

look-change-look = Aussehen ändern
look-your-change-saved = Ihre Änderung ist gespeichert.
look-title = Titel
look-name-your-group = Der Name Ihrer Gruppe, oben auf jeder Seite und in E-Mails.
look-colour = Farbe
look-links-buttons-like = Für Links und Schaltflächen, etwa #1d4f91. Für die übliche Farbe lassen Sie das Feld leer.
look-pick-colour = Farbe auswählen
look-footer = Fußzeile
look-one-line-end = Eine Zeile am Ende jeder Seite, etwa Ihre Anschrift.
look-save = Speichern
look-use-darker-colour = Dunklere Farbe verwenden
look-logo = Logo
look-set-logo-run = Um ein Logo festzulegen, führen Sie { $command } aus.
look-choose-picture = Bild auswählen
look-png-jpeg-webp = PNG, JPEG oder WebP. Ein großes Bild wird verkleinert.
look-new-logo = Das neue Logo
look-file-not-png = Diese Datei ist kein PNG-, JPEG- oder WebP-Bild. Speichern Sie sie als PNG, und wählen Sie sie erneut aus.
look-save-logo = Logo speichern
look-remove-logo = Logo entfernen
look-address-name = Adresse und Name
look-address-leads-your-group = Die Adresse <b>{ $host }</b> führt zu Ihrer Gruppe.
look-operator-can-let = Der Betreiber kann einrichten, dass eine eigene Adresse zu Ihrer Gruppe führt.
look-change-name-commands = Namen für Befehle ändern
look-name-commands = Name für Befehle
look-commands-programs-find = Befehle und Programme finden Ihre Gruppe unter diesem Namen. Informieren Sie also alle, die sie nutzen. Erlaubt sind die Buchstaben A bis Z, Ziffern und Bindestriche, aber keine Leerzeichen.
look-rename = Umbenennen
look-only-owners-can = Nur Inhaber können das Aussehen ihrer Gruppe ändern.

## mail

mail-mail-about-votes = E-Mails zu Abstimmungen
mail-page-needs-key = Diese Seite braucht den Schlüssel eines Browsers. Öffnen Sie sie unter der Adresse von { $cluster } in dem Browser, in dem Sie beigetreten sind.
mail-turn-javascript-page = Schalten Sie JavaScript für diese Seite ein.
mail-browser-no-key = Dieser Browser hat keinen Schlüssel von Ihnen. Öffnen Sie diese Seite in dem Browser, in dem Sie beigetreten sind.
mail-browser-does-not = Dieser Browser weiß nicht, wo man beitritt. Geben Sie diese Adresse zuerst unter <a>Ihre Schlüssel</a> ein.
mail-link-incomplete-copy = Dieser Link ist unvollständig. Kopieren Sie den ganzen Link aus der E-Mail, und öffnen Sie ihn erneut.
mail-your-address = Ist das Ihre Adresse?
mail-mail-will-go = E-Mails für { $person } gehen dann dorthin, auch Warnungen zu neuen Schlüsseln.
mail-will-get-mail = Dorthin gehen dann E-Mails zu Abstimmungen, auch Warnungen zu neuen Schlüsseln.
mail-go-only-if = Fahren Sie nur fort, wenn Ihnen niemand anderes diesen Link weitergegeben hat.
mail-link-sent-somebody = Dieser Link wurde für jemand anderen verschickt. Wenn Sie diesen Browser gemeinsam nutzen, wechseln Sie unter <a>Ihre Schlüssel</a> zu dieser Person, und öffnen Sie den Link erneut.
mail-confirm = Bestätigen
mail-your-address-confirmed = Ihre Adresse ist bestätigt
mail-you-get-mail = Sie erhalten E-Mails an <b>{ $confirmed }</b>.
mail-look-into-your-mailbox = Sehen Sie in Ihr Postfach
mail-open-link-mail = Öffnen Sie den Link in der E-Mail an <b>{ $pending }</b>. Bis dahin erhält diese Adresse keine E-Mails zu Abstimmungen.
mail-address-gets-only = Jede Adresse erhält nur eine solche E-Mail. Sehen Sie also auch im Spam-Ordner nach. Hat Ihre Gruppe die E-Mails für heute aufgebraucht, kommt sie morgen. Wurden Sie per E-Mail eingeladen, nutzen Sie den zweiten Link in Ihrer Einladung.
mail-use-mail-you-already = Nutzen Sie die E-Mail, die Sie schon haben
mail-prevent-spam-we = Zum Schutz vor Spam senden wir keine weitere E-Mail an <b>{ $pending }</b>, bis jemand auf die letzte reagiert.
mail-find-invitation-confirmation = Suchen Sie in diesem Postfach die Einladung oder die Bestätigung, und öffnen Sie deren Bestätigungslink in diesem Browser. Wenn Sie die E-Mails abbestellt haben, öffnen Sie in einer unserer E-Mails den Link <b>Abbestellen</b> und wählen Sie <b>E-Mails wieder erlauben</b>.
mail-if-all-these = Wenn all diese E-Mails weg sind, geben Sie eine andere Adresse ein, oder fragen Sie den Betreiber von { $cluster }.
mail-your-address-deleted = Ihre Adresse ist gelöscht. Sie erhalten keine E-Mails mehr.
mail-mail-not-turned = E-Mails sind für Ihre Gruppe nicht eingeschaltet. Der Betreiber von { $cluster } kann sie einschalten. <a>Die Startseite</a> zeigt immer die Abstimmungen, die auf Sie warten.
mail-we-tell-you = Wir teilen Ihnen mit, wenn eine Abstimmung beginnt, wenn Ihre Stimme noch fehlt, wie eine Abstimmung ausgegangen ist und wenn jemand in Ihrem Namen einen Schlüssel anfordert.
mail-mail-address = E-Mail-Adresse
mail-other-members-owners = Andere Mitglieder und die Inhaber Ihrer Gruppe sehen sie nicht.
mail-another-address-replaces = Eine andere Adresse ersetzt Ihre jetzige, sobald Sie sie bestätigt haben.
mail-send-confirmation = Bestätigung senden
mail-delete-my-address = Meine Adresse löschen

## meeting

meeting-meeting-can-called = Eine Versammlung kann jederzeit ohne Frist einberufen werden.
meeting-notice-must-given = { $days ->
    [one] Die Einberufung muss einen Tag vorher erfolgen.
   *[other] Die Einberufung muss { $days } Tage vorher erfolgen.
  }
meeting-there-no-quorum = Es gibt kein Quorum: Wer anwesend ist, entscheidet.
meeting-vote-opens-only = Eine Abstimmung beginnt nur bei Beschlussfähigkeit. Dazu braucht es { $share } der Mitglieder, anwesend oder vertreten.
meeting-vote-opens-only-if = { $members ->
    [one] Eine Abstimmung beginnt nur, wenn mindestens { $members } Mitglied anwesend oder vertreten ist.
   *[other] Eine Abstimmung beginnt nur, wenn mindestens { $members } Mitglieder anwesend oder vertreten sind.
  }
meeting-vote-opens-only-if-members = { $members ->
    [one] Eine Abstimmung beginnt nur bei Beschlussfähigkeit. Dazu braucht es { $share } der Mitglieder und zugleich mindestens { $members } Mitglied, anwesend oder vertreten.
   *[other] Eine Abstimmung beginnt nur bei Beschlussfähigkeit. Dazu braucht es { $share } der Mitglieder und zugleich mindestens { $members } Mitglieder, anwesend oder vertreten.
  }
meeting-there-no-proxies = Es gibt keine Vollmachten.
meeting-member-can-hold = { $most ->
    [one] Ein Mitglied kann eine Vollmacht übernehmen.
   *[other] Ein Mitglied kann { $most } Vollmachten übernehmen.
  }
meeting-votes-count-members-weights = Die Stimmen zählen nach dem Stimmgewicht der Mitglieder.
meeting-every-member-one-vote = Jedes Mitglied hat eine Stimme.
meeting-meeting-votes-only = Eine Versammlung stimmt nur über das ab, was in der Einberufung genannt ist.
meeting-meeting-can-also = Eine Versammlung kann auch über Anträge abstimmen, die in der Einberufung nicht genannt sind.
meeting-vote-ends-second = { $seconds ->
    [one] Eine Abstimmung endet { $seconds } Sekunde nach dem letzten Aufruf. Ein Einspruch ist nicht möglich.
   *[other] Eine Abstimmung endet { $seconds } Sekunden nach dem letzten Aufruf. Ein Einspruch ist nicht möglich.
  }
meeting-secret-vote-proxies = In einer geheimen Abstimmung zählen Vollmachten weder als Stimmen noch für die Beschlussfähigkeit.
meeting-member-members-present = { $present ->
    [one] Zu Beginn der Abstimmung war { $present } Mitglied anwesend.
   *[other] Zu Beginn der Abstimmung waren { $present } Mitglieder anwesend.
  }
meeting-when-voting-opened = { $present ->
    [one] Zu Beginn der Abstimmung war { $present } Mitglied anwesend und { $represented } durch Vollmacht vertreten.
   *[other] Zu Beginn der Abstimmung waren { $present } Mitglieder anwesend und { $represented } durch Vollmacht vertreten.
  }
meeting-chair = Versammlungsleitung
meeting-secretary = Protokollführung
meeting-deputy-chair-if = Stellvertretende Leitung, falls gewünscht
meeting-write-share-members = Geben Sie den Anteil der Mitglieder so an: 25 % oder 1/3.
meeting-write-days-notice = Geben Sie die Tage der Einberufungsfrist als ganze Zahl an.
meeting-write-number-members = Geben Sie die Zahl der Mitglieder als ganze Zahl an.
meeting-write-number-proxies = Geben Sie die Zahl der Vollmachten als ganze Zahl an.
meeting-write-seconds-last = Geben Sie die Sekunden des letzten Aufrufs als ganze Zahl an.
meeting-notice-can-most = Die Einberufungsfrist darf höchstens 365 Tage betragen, und ein letzter Aufruf muss 15 bis 600 Sekunden dauern.
meeting-write-days-vote = Geben Sie die Tage für diese Abstimmung als ganze Zahl an.
meeting-rules-meetings = Regeln für Versammlungen
meeting-all-members-vote = Über diese Regeln stimmen alle Mitglieder ab. Nötig ist die Mehrheit für einen wichtigen Beschluss.
meeting-check-rules = Regeln prüfen
meeting-open-voting = Abstimmung eröffnen
meeting-enter-title = Geben Sie den Titel ein.
meeting-enter-place = Geben Sie den Ort ein.
meeting-enter-day-time = Geben Sie Tag und Uhrzeit für den Beginn der Versammlung ein.
meeting-write-hours-whole-number = Geben Sie die Stunden als ganze Zahl an.
meeting-meeting-can-take = Eine Versammlung kann 1 bis 24 Stunden dauern.
meeting-choose-chair = Wählen Sie die Versammlungsleitung aus.
meeting-choose-secretary = Wählen Sie die Protokollführung aus.
meeting-officers-must-differ = Wählen Sie für jedes Amt eine andere Person.
meeting-check-meeting = Versammlung prüfen
meeting-deputy-chair = Stellvertretende Leitung
meeting-place = Ort: { $place }
meeting-none-can-change = Nichts davon lässt sich später ändern oder löschen. Bis Sie die Versammlung einberufen, wird niemand benachrichtigt.
meeting-plan = Planen
meeting-wording-takes-place-motion = Dieser Wortlaut tritt an die Stelle des Sachantrags.
meeting-most-votes-win = Die meisten Stimmen gewinnen. Bei Gleichstand entscheidet das Los.
meeting-put-meeting = Der Versammlung vorlegen
meeting-no-notice-yet = Noch nicht einberufen
meeting-called = Einberufen
meeting-going = Läuft
meeting-over = Beendet
meeting-called-off = Abgesagt
meeting-name-changed-erased = { $name } (der Name wurde seither geändert oder gelöscht)
meeting-from-weight-instead = Ab { $vote } betrug das Stimmgewicht von { $name } { $after } statt { $before }.
meeting-from-could-vote-weight = Ab { $vote } war { $name } stimmberechtigt, mit dem Stimmgewicht { $weight }.
meeting-from-could-not-vote = Ab { $vote } war { $name } nicht stimmberechtigt.
meeting-cancelled = { $officer } hat die Abstimmung annulliert: { $reason }
meeting-committee-certified-outcome = Das Komitee hat das Ergebnis von { $id } beglaubigt.
meeting-sign-minutes = Protokoll unterschreiben
meeting-amended = Dies ist { $motion } in der durch { $amendment } geänderten Fassung.
meeting-amendment-decides-only-wording = Dies ist ein Änderungsantrag zu { $motion }. Er entscheidet nur über den Wortlaut.
meeting-replaced = Ersetzt durch { $copy }.
meeting-not-notice-meeting = Dies stand nicht in der Einberufung der Versammlung.
meeting-lot-recorded = { $winners }: durch Los, festgehalten von { $chair } und { $witness }.
meeting-recorded-lot-counts = { $chair } hat festgehalten, dass das Los auf { $winners } gefallen ist. Das gilt, sobald ein anderes Mitglied es bestätigt hat.
meeting-mark-replaced = Ersetzt
meeting-decided-lot = Durch Los entschieden
meeting-decided = Entschieden
meeting-last-call-end = { $seconds ->
    [one] Letzter Aufruf: Ende in { $seconds } Sekunde
   *[other] Letzter Aufruf: Ende in { $seconds } Sekunden
  }
meeting-open-vote = Abstimmung eröffnen
meeting-i-saw-lot-drawn = Ich habe die Losziehung gesehen
meeting-who-votes-you = Wer vertritt Sie?
meeting-member-is-members-are-present-present = { $present ->
    [one] { $present } Mitglied ist anwesend.
   *[other] { $present } Mitglieder sind anwesend.
  }
meeting-present-voted = { $voted ->
    [one] { $voted } von { $present } Anwesenden hat abgestimmt.
   *[other] { $voted } von { $present } Anwesenden haben abgestimmt.
  }
meeting-voting-ended-ballots = Die Abstimmung ist beendet. Die Stimmzettel werden ausgezählt.
meeting-from-until-latest = Von { $start } bis spätestens { $end }.
meeting-go-back = Zurück
meeting-chair-chair = Versammlungsleitung: { $chair }.
meeting-deputy = Stellvertretende Leitung: { $deputy }.
meeting-secretary-secretary = Protokollführung: { $secretary }.
meeting-propose-rules-meetings = Regeln für Versammlungen beantragen
meeting-plan-meeting = Versammlung planen
meeting-take-numbers-from = Entnehmen Sie die Zahlen der Satzung oder den Statuten Ihrer Gruppe.
meeting-days-notice = Einberufungsfrist in Tagen
meeting-quorum-share-members = Quorum als Anteil der Mitglieder
meeting-hint-share = Zum Beispiel 25 % oder 1/3. Wenn es keines gibt, lassen Sie das Feld leer.
meeting-quorum-number-members = Quorum als Zahl der Mitglieder
meeting-leave-empty-none = Wenn es keines gibt, lassen Sie das Feld leer.
meeting-proxies-one-member = Vollmachten, die ein Mitglied übernehmen kann
meeting-0-there-no-proxies = Bei 0 gibt es keine Vollmachten.
meeting-seconds-last-call = Letzter Aufruf in Sekunden
meeting-vote-stays-open = So lange läuft eine Abstimmung noch, nachdem die Versammlungsleitung zur letzten Stimmabgabe aufgerufen hat.
meeting-votes-count-with-the-members-weights = Stimmen zählen nach dem Stimmgewicht der Mitglieder
meeting-vote-only-what = Nur über das abstimmen, was in der Einberufung genannt ist
meeting-days-voting-these-rules = Tage für die Abstimmung über diese Regeln
meeting-title = Titel
meeting-label-place = Ort
meeting-start = Beginn
meeting-time-zone = Zeitzone: { $zone }.
meeting-hours-can-take = Höchstdauer in Stunden
meeting-no-vote-possible = Danach ist keine Abstimmung mehr möglich. Planen Sie also eine Reserve ein.
meeting-minutes = Protokoll: { $title }
meeting-meeting-ended = Die Versammlung endete am { $time }.
meeting-these-minutes-not-final = Dieses Protokoll ist nicht endgültig.
meeting-two-chair-deputy = Von Versammlungsleitung, stellvertretender Leitung und Protokollführung müssen es zwei unterschreiben.
meeting-notice = Einberufung
meeting-gave-notice = { $name } hat die Versammlung am { $time } einberufen.
meeting-none-given = Es gab keine.
meeting-attendance = Anwesenheit
meeting-came = Gekommen: { $time }.
meeting-left = Gegangen: { $time }.
meeting-gave-proxy = Hat { $holder } eine Vollmacht erteilt.
meeting-votes = Abstimmungen
meeting-there-none = Es gab keine.
meeting-notes = Anmerkungen
meeting-rules = Regeln
meeting-they-adopted-which = { $members ->
    [one] Sie wurden mit <a>{ $proposal }</a> beschlossen. Beteiligung: { $voted } von { $members } Mitglied.
   *[other] Sie wurden mit <a>{ $proposal }</a> beschlossen. Beteiligung: { $voted } von { $members } Mitgliedern.
  }
meeting-electors-their-weights = Die Stimmberechtigten und ihre Stimmgewichte haben sich seither nicht geändert.
meeting-then = Seither:
meeting-there-such-change = { $count ->
    [one] Insgesamt gibt es { $count } solche Änderung.
   *[other] Insgesamt gibt es { $count } solche Änderungen.
  }
meeting-signatures = Unterschriften
meeting-signed = Unterschrieben von { $signer }.
meeting-digest-these-minutes = Die Prüfsumme dieses Protokolls ist { $digest }.
meeting-nobody-written-minutes-yet = Noch hat niemand das Protokoll geschrieben.
meeting-write-minutes = Protokoll schreiben
meeting-change-notes = Anmerkungen ändern
meeting-write-what-lists = Schreiben Sie, was nicht in den Listen oben steht, etwa dass jemand die Wahl nicht angenommen hat. Eine Änderung entfernt die Unterschriften.
meeting-save-draft = Entwurf speichern
meeting-print = Drucken
meeting-save-file-check = <a>Speichern Sie die Datei</a>, um alles mit { $command } selbst zu prüfen.
meeting-belongs-meeting = Dies gehört zur Versammlung <a>{ $title }</a>.
meeting-propose-amendment = Änderungsantrag stellen
meeting-still-missing-more = Noch ausstehend: { $names } und { $unnamed } weitere.
meeting-still-missing = Noch ausstehend: { $names }.
meeting-give-proxy = Vollmacht erteilen
meeting-another-member-can = Ein anderes Mitglied kann Sie in <a>{ $title }</a> vertreten, sobald es die Vollmacht auf jener Seite angenommen hat. Wenn Sie selbst abstimmen, zählt Ihr eigener Stimmzettel.
meeting-you-given-your = Sie haben { $holder } Ihre Vollmacht erteilt. In einer bereits laufenden Abstimmung kann nur Ihr eigener Stimmzettel sie ersetzen.
meeting-withdraw-proxy = Vollmacht zurückziehen
meeting-give-the-proxy = Vollmacht erteilen
meeting-choose-somebody = Wählen Sie jemanden aus.
meeting-meeting-called-off = Diese Versammlung ist abgesagt.
meeting-members-not-been = Die Versammlung ist noch nicht einberufen. Ein Verwalter fügt die Anträge hinzu und beruft sie dann ein.
meeting-meeting-over = Diese Versammlung ist beendet.
meeting-minutes-button = Protokoll
meeting-i-am-here = Ich bin da
meeting-count-left-out = Die Auszählung hat einen Stimmzettel ausgelassen, daher stimmen alle erneut ab.
meeting-your-vote-recorded = Ihre Stimme ist erfasst.
meeting-see = Ansehen
meeting-vote = Abstimmen
meeting-everybody-sees-count = Alle sehen den Zwischenstand, daher beginnt der letzte Aufruf erst, wenn alle Anwesenden abgestimmt haben.
meeting-cancel-vote = Diese Abstimmung annullieren
meeting-reason-minutes = Begründung für das Protokoll
meeting-cancel-the-vote = Abstimmung annullieren
meeting-room = Im Saal
meeting-last-result = Letztes Ergebnis
meeting-draw-lot-room = Ziehen Sie im Saal das Los.
meeting-who-which-won = { $seats ->
    [one] Wer hat gewonnen?
   *[other] Welche { $seats } haben gewonnen?
  }
meeting-you-can-record = Sie können das nur einmal festhalten, und ein anderes Mitglied muss es bestätigen.
meeting-record-lot = Los festhalten
meeting-you-marked-present = Sie sind als anwesend eingetragen.
meeting-next-vote-appears = Die nächste Abstimmung erscheint hier von selbst.
meeting-see-next-vote = Laden Sie diese Seite neu, um die nächste Abstimmung zu sehen.
meeting-proxies = Vollmachten
meeting-votes-you-unless = { $holder } vertritt Sie, außer Sie stimmen selbst ab.
meeting-holder-cannot-vote = { $holder } kann nicht mehr für Sie abstimmen. Stimmen Sie selbst ab, oder geben Sie Ihre Vollmacht jemand anderem.
meeting-not-accepted-your = { $holder } hat Ihre Vollmacht noch nicht angenommen, daher zählt sie nicht.
meeting-asks-you-vote = { $giver } möchte sich in dieser Versammlung von Ihnen vertreten lassen.
meeting-accept-proxy = Vollmacht annehmen
meeting-decline = Ablehnen
meeting-you-also-vote = Sie vertreten auch { $giver }
meeting-give-proxy-back = Vollmacht zurückgeben
meeting-agenda = Tagesordnung
meeting-there-nothing-vote-yet = Es gibt noch nichts abzustimmen.
meeting-amendment-comes-first = Der Änderungsantrag dazu kommt zuerst.
meeting-take-off-agenda = Von der Tagesordnung nehmen
meeting-add-motion-election = Sachantrag oder Wahl hinzufügen
meeting-give-notice = Einberufen
meeting-votes-notice-names = In der Einberufung genannte Abstimmungen
meeting-members-see-meeting = Die Mitglieder sehen die Versammlung auf ihrer Startseite und erhalten eine E-Mail, wenn sie E-Mails bestellt haben. Die Einberufung lässt sich weder ändern noch löschen.
meeting-more = Mehr
meeting-change-withdraw-your-proxy = Ihre Vollmacht ändern oder zurückziehen
meeting-page-projector = Seite für den Beamer
meeting-rules-meeting = Regeln dieser Versammlung
meeting-ends-latest = Sie endet spätestens am { $ends_at }.
meeting-leave-meeting = Versammlung verlassen
meeting-if-you-go = Wenn Sie gehen, ohne es mitzuteilen, zählen Sie als anwesend.
meeting-i-leave = Ich gehe
meeting-end-meeting = Versammlung beenden
meeting-has-no-chair = Niemand kann diese Versammlung mehr leiten. Ein Inhaber der Gruppe kann sie beenden.
meeting-call-meeting-off = Versammlung absagen
meeting-cannot-undone = Das lässt sich nicht rückgängig machen.
meeting-end-now = Jetzt beenden
meeting-meetings = Versammlungen
meeting-meeting-members-vote = In einer Mitgliederversammlung stimmen die Mitglieder in einem Saal ab, und die Versammlungsleitung eröffnet und schließt jede Abstimmung. Bisher gab es keine.
meeting-earlier-meetings = Frühere Versammlungen
meeting-members-adopted-them = Die Mitglieder haben sie mit <a>{ $adopted_by }</a> beschlossen.
meeting-before-first-meeting = Vor der ersten Versammlung stimmen alle Mitglieder über die Regeln ab: Einberufung, Beschlussfähigkeit und Vollmachten. Die Regeln treten in Kraft, sobald dieser Beschluss umgesetzt ist. Das dauert meist vier Tage.
meeting-propose-other-rules = Andere Regeln beantragen
meeting-propose-rules = Regeln beantragen
meeting-amendment = Änderungsantrag: Er entscheidet nur über den Wortlaut
meeting-amendment-title = Änderungsantrag: { $title }
meeting-amendment-has-passed = Ein Änderungsantrag wurde angenommen. Über den neuen Wortlaut ist noch abzustimmen.
meeting-added-candidates = Nachträglich von der Versammlungsleitung hinzugefügt: { $names }.
meeting-check-moved-changes = Der Änderungsantrag enthielt diese Änderungen. Prüfen Sie, ob der Wortlaut unten alle enthält.
meeting-items-before = Punkte vor den Abstimmungen, einer pro Zeile
meeting-items-after = Punkte nach den Abstimmungen
meeting-lacks-quorum = Für diese Abstimmung sind zu wenige Mitglieder anwesend.
meeting-lot-fell-on = Das Los fiel auf { $winners }.
meeting-move-to-new-wording = Auf den neuen Wortlaut übertragen
meeting-needs-run-off = Ein Sitz ist noch unbesetzt, daher ist eine Stichwahl nötig.
meeting-new-candidates = Neue Kandidierende, ein Name pro Zeile
meeting-not-joined = Eingeladen, aber nicht beigetreten und daher nicht mitgezählt: { $count }.
meeting-open-at-least-until = Frühestes Ende dieser Abstimmung: { $time }.
meeting-proxy-accepted = Angenommen: { $time }.
meeting-proxy-ended = Beendet: { $time }.
meeting-proxy-waits = Eine Vollmacht wartet auf Ihre Antwort.
meeting-put-again = Erneut vorlegen
meeting-puts-again = Hiermit wird { $earlier } erneut vorgelegt.
meeting-quorum = { $present } anwesend, { $represented } vertreten, { $needed } von { $members } nötig.
meeting-stopped-for-good = Wird eine Abstimmung nach einer sichtbaren Stimme abgebrochen, kann sie in dieser Versammlung nicht erneut vorgelegt werden.
meeting-take-part-now = Sie können jetzt teilnehmen.
meeting-too-late = Die Versammlung endet, bevor diese Abstimmung enden könnte.
meeting-vote-blocks-room = Mindestdauer dieser Abstimmung: { $duration }. So lange kann keine andere beginnen, und die Versammlung kann nicht enden.
meeting-who-still-stands = Wer kandidiert weiterhin? Mindestens ein Name muss bleiben.
meeting-too-few-for-secrecy = Eine geheime Abstimmung braucht mindestens { $needed } Stimmzettel, sonst entscheidet sie nichts. Anwesend: { $present }.
meeting-left-without-vote = Die Versammlung hat nicht abgestimmt über { $items }.
meeting-not-voted-on = Nicht abgestimmt
meeting-came-too-often = Sie sind zu oft gekommen und gegangen, um wieder als anwesend zu gelten. Sie können trotzdem abstimmen.

## member

member-role = Rolle
member-groups = Gruppen
member-weight = Stimmgewicht
member-reputation = Ansehen
member-some-votes-weighted = { $reputation }. In manchen Abstimmungen wird danach gewichtet.
member-votes-through = Vertreten durch
delegate-person-on-subject = { $person } bei { $subject }
member-also-votes = Vertritt auch
member-joined = Beigetreten
member-invited = Eingeladen von
member-operator = Betreiber
member-new-keys = Neue Schlüssel
member-asked-one = { $asker } hat am { $at } einen angefordert.
member-id = Kennung
member-let-vote-you = Sich von { $person } vertreten lassen
member-name = Name
member-name-others-see = Name, den andere sehen
member-rename = Umbenennen
member-remove-from = Aus { $group } entfernen
member-add-group = Zu einer Gruppe hinzufügen
member-vote-can-limited = Eine Abstimmung kann auf eine Gruppe beschränkt werden. Ein neuer Name legt eine an: Verwenden Sie A bis Z, Ziffern und Bindestriche, etwa garten-team.
member-add = Hinzufügen
member-change-role = Rolle ändern
member-if-they-lose = Bei Geräteverlust oder Austritt
member-help-lost-device = Bei Geräteverlust helfen
member-only-operator-can = Nur der Betreiber kann diesem Mitglied einen neuen Schlüssel geben.
member-remove-member = Dieses Mitglied entfernen
member-leave-group = Aus der Gruppe austreten
member-erase-texts = Texte löschen
member-erases-reasons-votes = Dies löscht von { $person } die Begründungen zu Stimmen und Eingriffen, die Einsprüche und die Berichte – nach sieben Tagen und nicht bevor die Beschlüsse endgültig sind. Name, Stimmen, Unterschriften und das Audit-Log bleiben erhalten, ebenso die Anträge des Mitglieds und bereits verschickte Nachrichten.
member-text-texts-erased = { $count ->
    [one] { $count } Text wurde gelöscht.
   *[other] { $count } Texte wurden gelöscht.
  }
member-order-withdrawn = Ein Löschauftrag wurde zurückgezogen.
member-ordered-order-does = Löschung beauftragt für { $erasure }. Der Auftrag gilt nicht für das, was nach dem { $erasure2 } geschrieben wurde.
member-keep-texts = Texte behalten
member-erase-later-texts = Um auch spätere Texte zu löschen, erteilen Sie einen neuen Auftrag, sobald dieser abgeschlossen ist. Oder wählen Sie „Texte behalten“ und erteilen Sie sofort einen neuen Auftrag: Die sieben Tage beginnen dann von vorn.
member-erase-all-texts = Alle Texte löschen
member-reader = Leser
member-reads-but-cannot = liest mit, kann aber weder abstimmen noch Anträge stellen
member-member = Mitglied
member-votes-proposes = stimmt ab und stellt Anträge
member-manager = Verwalter
member-also-invites-people = lädt außerdem Personen ein und verwaltet Gruppen
member-owner = Inhaber
member-also-gives-roles = vergibt außerdem Rollen und entfernt Mitglieder
member-may-not-propose = { $role }, darf keine Anträge stellen
member-suspended = { $role }, gesperrt
member-no-longer-member = Nicht mehr Mitglied
member-everybody = Alle
member-there-nobody-here = Hier gibt es niemanden, den Sie sehen können.
member-nobody-name = Niemand hat diesen Namen.
member-does-not-work-yet = Er gilt noch nicht.
member-added = Er wurde hinzugefügt.
member-member-refused = Das Mitglied hat ihn abgelehnt.
member-former-member = (ehemaliges Mitglied)
member-weights-unused = Stimmgewichte zählen hier nicht, außer wenn mit Punkten abgestimmt wird oder die Regeln einer Versammlung es vorsehen.
member-weights-in-categories = Stimmgewichte zählen nur in diesen Kategorien: { $categories }. Ausnahmen sind Abstimmungen mit Punkten und Versammlungen, deren Regeln es vorsehen.
member-you-not-voted = In diesen laufenden Abstimmungen haben Sie nicht abgestimmt. Deren Quorum bleibt unverändert.
member-they-not-voted = In diesen laufenden Abstimmungen hat das Mitglied nicht abgestimmt. Das Quorum sinkt dadurch nicht, und eine Abstimmung kann sofort enden, wenn sie nur auf dieses Mitglied wartet.
member-this-also-ends = Damit endet auch:
member-ends-delegations = Das Abstimmen für { $names }.
member-ends-office = Ein Amt in der Versammlung { $meeting }. Ohne Vorsitz und Vertretung kann ein Inhaber sie nur noch beenden.
member-ends-proxies = Die Vollmachten von { $names } für die Versammlung { $meeting }.
member-ends-draft = Das Recht, den Entwurf { $draft } einzureichen. Ein Inhaber oder Verwalter kann ihn übernehmen.
member-ends-invitations = Einladungen, die noch offen sind: { $count }.
member-their-delegate-counts = die Stimme der Vertretung zählt für das Mitglied nur, wenn sie schon abgegeben ist.
member-you-only-owner = Nur Sie haben die Rolle „Inhaber“. Ohne Inhaber könnte kein Mitglied Rollen vergeben, jemanden entfernen oder einen Einspruch prüfen.
member-first-open-members = Öffnen Sie zuerst <a>Mitglieder</a>, und geben Sie jemand anderem die Rolle „Inhaber“.
member-members = Mitglieder
member-delegation-ended = Eine Stimmübertragung ist beendet
member-no-longer-votes = <b>{ $to }</b> vertritt Sie bei { $subject } nicht mehr. Stimmen Sie selbst ab, oder wählen Sie jemand anderen aus.
member-hide = Ausblenden
member-you-also-vote = Sie vertreten auch { $received }. Wer selbst abstimmt, wird nicht vertreten.
member-who-votes-you = Wer Sie vertritt
member-votes-you-until = <b>{ $to }</b> vertritt Sie bis { $until } bei { $subject }, außer Sie stimmen selbst ab.
member-votes-you-unless = <b>{ $to }</b> vertritt Sie bei { $subject }, außer Sie stimmen selbst ab.
member-end = Beenden
member-search = Suchen
member-role-groups = Rolle und Gruppen
member-show-more = Mehr anzeigen
member-leave-the-group = Aus der Gruppe austreten?
member-remove = { $person } entfernen?
member-you-can-no = Sie können dann nicht mehr abstimmen, keine Anträge stellen und nichts Internes lesen, auch nicht in laufenden Abstimmungen. Ihre abgegebenen Stimmen bleiben gültig.
member-they-can-no = Die Person kann dann nicht mehr abstimmen, keine Anträge stellen und nichts Internes lesen, auch nicht in laufenden Abstimmungen. Schon abgegebene Stimmen bleiben gültig.
member-cannot-undone-come = Das lässt sich nicht rückgängig machen. Um zurückzukommen, brauchen Sie eine neue Einladung.
member-cannot-undone-come-back = Das lässt sich nicht rückgängig machen. Um zurückzukommen, braucht die Person eine neue Einladung.
member-leave = Austreten
member-remove-button = Entfernen
member-cancel = Abbrechen
member-change-the-role-of-person = Die Rolle von { $person } ändern?
member-take-vote-away-from = { $person } das Stimmrecht entziehen?
member-make-owner = { $person } die Rolle „Inhaber“ geben?
member-make-manager = { $person } die Rolle „Verwalter“ geben?
member-make-member = { $person } die Rolle „Mitglied“ geben?
member-now = Jetzt
member-afterwards = Danach
member-reader-cannot-vote = Leser können nicht abstimmen, auch nicht in laufenden Abstimmungen. Schon abgegebene Stimmen bleiben gültig. Sie können das Stimmrecht später zurückgeben.
member-owner-can-also = Ein Inhaber kann auch Ihre Rolle ändern und Sie entfernen.
member-your-own-role = Das ist Ihre eigene Rolle. Nur ein anderer Inhaber oder der Betreiber kann sie Ihnen zurückgeben.
member-take-vote-away = Stimmrecht entziehen

## minutes

minutes-voted-others = Abgestimmt: { $voted } und weitere.
minutes-voted = Abgestimmt: { $voted }.
minutes-through-delegate = Durch eine Vertretung: { $delegated }.
minutes-minutes = Protokoll
minutes-minutes-of-title = Protokoll von { $title }
minutes-decisions = Die Beschlüsse vom { $day }.
minutes-decisions-from = Die Beschlüsse vom { $first } bis zum { $last }.
minutes-from = Von
minutes-to = Bis
minutes-show = Anzeigen
minutes-print = Drucken
minutes-page-does-not = Diese Seite reicht nicht bis zum Beginn des Zeitraums zurück.
minutes-show-earlier-decisions = Frühere Beschlüsse anzeigen
minutes-nothing-decided-time = In diesem Zeitraum wurde nichts beschlossen.
minutes-save-files-count = Dateien speichern, um alles selbst nachzuzählen
minutes-proposed = Beantragt von { $author } als { $id }.
minutes-closed = Beendet am { $at }.
minutes-servers-signed-result = Die Server haben das Ergebnis als Audit-Eintrag { $entry } unterschrieben, mit dem Hashwert { $hash }.
minutes-it-is-at = Zu finden unter { $address }.

## mirror

mirror-mirror = Spiegelserver von { $cluster }
mirror-pages = Seiten
mirror-decisions = Beschlüsse
mirror-about-mirror = Über diesen Spiegelserver
mirror-read-only-copy = Dies ist eine Kopie nur zum Lesen.
mirror-last-updated = Sie wurde zuletzt am { $at } aktualisiert.
mirror-not-complete-yet = Sie ist noch nicht vollständig.
mirror-committee-last-confirmed-history = Das Komitee hat ihren Verlauf zuletzt am { $at } bestätigt.
mirror-round = Runde { $round }.
mirror-not-last-result-proposal = Dies ist nicht das letzte Ergebnis dieses Antrags.
mirror-see-last-one = Das letzte ansehen
mirror-arbiter-decided-votes = Die Schiedsstelle hat entschieden, da die Stimmen keine Entscheidung ergaben.
mirror-round-follows = Es folgt Runde { $next }.
mirror-voting-ended = Die Abstimmung über { $proposal } endete am { $closed_at }.
mirror-time-appeals-ends = Die Einspruchsfrist endet am { $until }. Nur der Cluster kann Ihnen sagen, ob es einen Einspruch gibt.
mirror-count-round = Die Auszählung von Runde { $round }
mirror-count = Die Auszählung
mirror-nobody-voted-voting = Niemand hat abgestimmt, da die Abstimmung nie eröffnet wurde.
mirror-proposal = Der Antrag
mirror-why = Begründung
mirror-proof = Nachweis
mirror-committee-certified-result = Das Komitee hat dieses Ergebnis beglaubigt.
mirror-mirror-counted-ballots = Dieser Spiegelserver hat die Stimmzettel nachgezählt und kam zum selben Ergebnis.
mirror-you-need-not = Sie müssen dem Spiegelserver nicht vertrauen: { $command } prüft diese Dateien auf Ihrem eigenen Computer.
mirror-certificate = Das Zertifikat
mirror-all-ballots = Alle Stimmzettel
mirror-other-results-proposal = Weitere Ergebnisse dieses Antrags
mirror-round-round = Runde { $round }
mirror-copies-public-decisions = Er kopiert die öffentlichen Beschlüsse von { $cluster }, zählt ihre Stimmzettel nach und vergleicht seinen Verlauf mit dem anderer Spiegelserver. Laufende Abstimmungen und Mitglieder gibt es nur auf dem Cluster.
mirror-alarms = Alarme
mirror-alarm = Alarm
mirror-none = Keine
mirror-decisions-restore-lost = Bei einer Wiederherstellung verlorene Beschlüsse
mirror-lost-certificate = Zertifikat
mirror-copy = Die Kopie
mirror-neighbours = Nachbarn
mirror-mirror-knows-no = Dieser Spiegelserver kennt keinen anderen. Er kann daher nicht bemerken, wenn der Cluster anderen einen anderen Verlauf zeigt.
mirror-mirror-only-public = Ein Spiegelserver hat nur öffentliche, beglaubigte Beschlüsse. Laufende Abstimmungen und Mitglieder finden Sie auf dem Cluster.
mirror-there-nothing-here = Hier gibt es nichts
mirror-closings = Abschlüsse
mirror-last-sync-failed = Letzter Abgleich fehlgeschlagen
mirror-cluster = Cluster
mirror-cluster-id = Kennung des Clusters
mirror-incarnation = Inkarnation
mirror-audit-entries = Audit-Einträge
mirror-cosigned-checkpoint = Mitunterschriebener Prüfpunkt
mirror-key-cosigner = Schlüssel der Mitunterschrift
mirror-closed = { $id } endete am { $time } mit dem Ergebnis { $outcome }.
mirror-answers-audit-entry = { $entries ->
    [one] Er antwortet und hat { $entries } Audit-Eintrag.
   *[other] Er antwortet und hat { $entries } Audit-Einträge.
  }
mirror-answers-no-checkpoint = Er antwortet und hat keinen Prüfpunkt.
mirror-does-not-answer = Er antwortet nicht.
mirror-mirror-not-counted = Dieser Spiegelserver hat die Stimmzettel noch nicht gezählt.
mirror-mirror-no-room-ballots = Dieser Spiegelserver hat keinen Platz für die Stimmzettel.
mirror-text-due-erased = Der Text steht zur Löschung an, oder die Quelle dieses Spiegelservers hat ihn entfernt.
mirror-mirrors-recount-does = Die Nachzählung dieses Spiegelservers bestätigt das beglaubigte Ergebnis nicht.
mirror-later-result-same = Ein späteres Ergebnis derselben Runde hat dieses ersetzt.
mirror-cluster-no-longer = Der Cluster zeigt diesen Beschluss nicht mehr allen.
mirror-text-erased = Der Text wurde gelöscht.
mirror-operator-mirror-removed-text = Der Betreiber dieses Spiegelservers hat den Text entfernt.

## notes

notes-cancel = Abbrechen
notes-send = Senden
notes-these-words-deleted = Diese Wörter wurden gelöscht.
notes-show-title = Im Titel zeigen
notes-show-text = Im Text zeigen
notes-show-options = In den Optionen zeigen
notes-accepted = Übernommen
notes-rejected = Abgelehnt
notes-title = Im Titel
notes-options = In den Optionen
notes-remove = Entfernen:
notes-add = Hinzufügen:
notes-accept = Übernehmen
notes-reject = Ablehnen
notes-reply = Antwort an { $author }
notes-reply-button = Antworten
notes-delete-everybody = Für alle löschen?
notes-delete = Löschen
notes-nobody-supports-draft-yet = Noch unterstützt niemand den Entwurf.
notes-member-supports-members = { $count ->
    [one] { $count } Mitglied unterstützt den Entwurf, darunter { $names }.
   *[other] { $count } Mitglieder unterstützen den Entwurf, darunter { $names }.
  }
notes-supports-support-draft = { $count ->
    [one] { $names } unterstützt den Entwurf.
   *[other] { $names } unterstützen den Entwurf.
  }

## outcome

outcome-decided-under-appeal = Entschieden, Einspruch läuft
outcome-decided = Entschieden
outcome-not-open-yet = Noch nicht eröffnet
outcome-is-open = Offen
outcome-approved-under-appeal = Angenommen, Einspruch läuft
outcome-approved = Angenommen
outcome-arbiter = Bei der Schiedsstelle
outcome-stopped-review = Zur Prüfung angehalten
outcome-too-few-voted = Zu geringe Beteiligung
outcome-too-few-supporters = Zu wenige Unterstützer
outcome-no-decision = Kein Beschluss
outcome-never-opened = Nie eröffnet
outcome-under-appeal = { $words }, Einspruch läuft
outcome-funded = { $funded } von { $options } finanziert
outcome-funded-names = Finanziert: { $names }.
outcome-nothing-decided = nichts ist beschlossen
outcome-vote-did-not = die Abstimmung ergab keine Entscheidung, daher entscheidet eine Schiedsstelle
outcome-too-many-votes = zu viele Stimmen sind zweifelhaft, daher prüft sie ein Administrator
outcome-time-over-before = die Zeit war vor Beginn der Abstimmung abgelaufen
outcome-count-left-out-votes = die Auszählung hat Stimmen ausgelassen
outcome-approved-first = der Antrag war zunächst angenommen
outcome-against-equal-tie = gleich viel dafür wie dagegen: Nach diesen Regeln ist der Antrag bei Gleichstand angenommen.
outcome-against-equal-tie-does = gleich viel dafür wie dagegen: Bei Gleichstand ist der Antrag nicht angenommen.
outcome-no-option-majority-needs = keine Option hat die nötige Mehrheit
outcome-nobody-elected-no = niemand ist gewählt, da keine Option vor „Keine davon“ liegt
outcome-until = Bis { $until }
outcome-opens = Ab { $opens }
outcome-approved-refused = Zugestimmt: { $favour }, abgelehnt: { $against }.
outcome-against = { $favour } dafür, { $against } dagegen.
outcome-voted = Abgegebene Stimmen: { $total }.
outcome-proposed = Beantragt von { $author }
outcome-for-of-present = Dafür: { $favour } von { $present } Anwesenden, dagegen: { $against }.

## outcomes

outcomes-no-decision-carried = Noch wurde kein Beschluss umgesetzt.
outcomes-reports-word-those = Berichte geben nur die Aussage derer wieder, die sie geschrieben haben.
outcomes-if-approved-action = Gilt eine freigegebene Aktion als ausgeführt, endete sie ohne Fehler. Über ihre Wirkung sagt das nichts.
outcomes-only-newest-proposal = { $analysed ->
    [one] Nur der neueste Antrag wird gezählt.
   *[other] Nur die neuesten { $analysed } Anträge werden gezählt.
  }
outcomes-worked = Hat gewirkt
outcomes-ran = Ausgeführt
outcomes-failed = Fehlgeschlagen
outcomes-no-report = Kein Bericht
outcomes-no-rule = Keine Regel
outcomes-category = Nach Kategorie
outcomes-heading-category = Kategorie
outcomes-author = Nach Antragsteller
outcomes-heading-author = Antragsteller
outcomes-rule = Nach Regel
outcomes-heading-rule = Regel
parameters-title = Parameter
parameters-none = Hier hat noch keine Abstimmung einen Parameter gesetzt.
parameters-name = Name
parameters-value = Wert
parameters-version = Version
parameters-decided = Entschieden
parameters-more = Mehr anzeigen
outcomes-outcomes = Wirkung
outcomes-reports-decisions = Die Berichte zu Beschlüssen
outcomes-carried-out = Umgesetzt
outcomes-overdue = Überfällig
outcomes-overdue-reports = Überfällige Berichte
outcomes-due = Fällig am { $due }
outcomes-proposed = Beantragt von { $author }.
outcomes-nobody-recorded-carried-out = Niemand hat festgehalten, dass der Beschluss umgesetzt wurde.
outcomes-how-good-forecasts = Wie gut die Prognosen waren

## page

page-not-accepted = Das wurde nicht akzeptiert
page-there-nothing-here = Hier gibt es nichts, was Sie sehen können
page-if-link-brought = Wenn ein Link Sie hierher geführt hat, öffnen Sie ihn in dem Browser, in dem Sie beigetreten sind.
page-deleted = Das wurde gelöscht
page-cluster-cannot-answer-now = Der Cluster kann gerade nicht antworten
page-may-choosing-leader = Vielleicht wählt er gerade einen führenden Knoten. Nichts geht verloren.
page-too-many-requests = Von Ihnen kamen zu viele Anfragen
page-wait-moment = Warten Sie einen Moment.
page-page-cannot-shown = Diese Seite kann nicht angezeigt werden
page-you = Für Sie
page-decisions = Beschlüsse
page-members = Mitglieder
page-cluster = Cluster
page-skip-content = Zum Inhalt springen
page-pages = Seiten
page-your-keys = Ihre Schlüssel
page-mail = E-Mail
page-you-new-key = Sie haben einen neuen Schlüssel, den { $asked_by } angefordert hat.
page-check-your-devices = Prüfen Sie Ihre Geräte
page-asked-new-key = { $asked_by } hat einen neuen Schlüssel für Sie angefordert. Wenn Sie ihn nicht möchten, <a>lehnen Sie ihn ab</a>.
page-you-offline-node = Sie sind offline, oder dieser Knoten antwortet nicht.
page-times-utc = Zeiten sind in UTC angegeben.
page-times-your-time-zone = Zeiten sind in Ihrer Zeitzone angegeben.
page-served-node = Bereitgestellt vom Knoten { $node } von { $cluster }.
page-own-data = Dieser Knoten erreicht keinen führenden Knoten und zeigt daher nur, was er gespeichert hat.
page-entries-not-sent = Diese Seite enthält Eingaben von Ihnen, die noch nicht gesendet sind.

## picker

picker-members = Mitglieder
picker-there-nobody-choose = Es steht niemand zur Auswahl.
picker-nobody-you-can = Niemand, den Sie auswählen können, hat diesen Namen.
member-count = { $count ->
    [one] { $count } Mitglied
   *[other] { $count } Mitglieder
  }
picker-these-first-member = { $all ->
    [one] Das sind die ersten von { $all } Mitglied. Weitere finden Sie über die Suche.
   *[other] Das sind die ersten von { $all } Mitgliedern. Weitere finden Sie über die Suche.
  }
picker-search = Suchen
picker-joined = Beigetreten am { $joined }

## problem

problem-if-browser-may = Wenn es dieser Browser war, hat er Ihren Schlüssel vielleicht vergessen.
problem-use-your-recovery-code = Wiederherstellungscode verwenden

## proof

proof-no-other-servers = Hier prüfen keine anderen Server die Ergebnisse.
proof-text-voted-erased = Der Text, über den abgestimmt wurde, ist gelöscht und kann daher nicht mit dem Ergebnis verglichen werden.
proof-answers-stay-hidden = Die Antworten bleiben verborgen, daher kann sie niemand zählen.
proof-about-request-title = Es betrifft die Anfrage mit diesem Titel
proof-about-text-shown-here = Es betrifft den hier gezeigten Text
proof-text-page = der Text auf dieser Seite
proof-outcome-page = das Ergebnis auf dieser Seite
proof-count-page = die Auszählung auf dieser Seite
proof-no-proof = Kein Nachweis
proof-result-proven = Dieses Ergebnis ist nachgewiesen
proof-servers-check-each = Die Server, die jede Auszählung prüfen, haben es unterschrieben
proof-your-computer-counted = { $ballots ->
    [one] Ihr Computer hat den einzigen Stimmzettel nachgezählt
   *[other] Ihr Computer hat alle { $ballots } Stimmzettel nachgezählt
  }
proof-names-times-list = Namen, Zeiten und die Liste der Stimmen werden so angezeigt, wie der Server sie meldet.
proof-result-not-proven = Dieses Ergebnis ist nicht nachgewiesen
proof-does-not-match = Das stimmt nicht überein: { $why }. Verlassen Sie sich nicht darauf, und informieren Sie den Betreiber von { $cluster }.
proof-not-verified = Nicht überprüft
proof-servers-signed-result = Die Server haben dieses Ergebnis unterschrieben
proof-servers-counting-again = Die Server zählen nach
proof-result-not-checked = Dieses Ergebnis ist nicht geprüft
proof-check-their-signatures = Um ihre Unterschriften hier zu prüfen, schalten Sie JavaScript ein. Oder führen Sie { $command } und { $other_command } aus.
proof-your-vote-counted = Ihre Stimme wurde gezählt
proof-your-browser-known = Ihr Browser kennt diese Server seit Ihrem Beitritt. Er hat ihre Unterschriften geprüft, die Stimmen aber nicht nachgezählt.
proof-your-browser-checked = Ihr Browser hat die Unterschriften geprüft. Wer die Server sind, hat er aber ungeprüft von dieser Website übernommen.
proof-signed-result-does = Das unterschriebene Ergebnis stimmt nicht mit dem überein, was diese Seite zeigt. Verlassen Sie sich nicht darauf, und informieren Sie den Betreiber von { $cluster }.
proof-your-browser-could = Ihr Browser konnte die Unterschriften nicht prüfen. Laden Sie die Seite neu, oder nutzen Sie einen anderen Browser.
proof-your-browser-does = Ihr Browser kennt die Server nicht, die unterschrieben haben. Vielleicht wurden sie nach einem Ausfall ersetzt. Fragen Sie den Betreiber von { $cluster }, wie Sie das Ergebnis prüfen können.
proof-takes-longer-than = Das dauert länger als üblich. Die Seite wartet weiter.
proof-save-files-count = Dateien speichern, um selbst nachzuzählen
proof-check-with-command = Speichern Sie zum Prüfen <a>das Genesis-Dokument</a> als { $file }, und führen Sie aus:

## proposal

proposal-you-cannot-vote-now = Sie können jetzt nicht abstimmen
proposal-round-voting-ended = Diese Runde der Abstimmung ist beendet, und es gibt noch kein Ergebnis.
proposal-browser-no-key-yours = Dieser Browser hat keinen Schlüssel von Ihnen
proposal-vote-open-page = Um abzustimmen, öffnen Sie diese Seite in dem Browser, in dem Sie beigetreten sind. E-Mail-Programme haben oft einen eigenen Browser: Kopieren Sie den Link in Ihren.
proposal-you-can-read = Sie können dies lesen, aber nicht darüber abstimmen
proposal-you-reader-group = Sie haben in dieser Gruppe die Rolle „Leser“. Ein Inhaber kann Sie zum stimmberechtigten Mitglied machen.
proposal-you-not-among = Sie gehören nicht zu denen, die darüber entscheiden. Wer nach Beginn einer Abstimmung beitritt, nimmt ab der nächsten teil.
proposal-voting-not-opened-yet = Die Abstimmung hat noch nicht begonnen.
proposal-voting-could-not-open = Die Abstimmung konnte nicht eröffnet werden: { $reason }.
proposal-this-is = Dies ist { $series }.
proposal-author-chose-who-votes = Der Antragsteller hat ausgewählt, wer darüber abstimmt.
proposal-if-you-delegated = Wenn Sie Ihre Stimme übertragen haben, stimmen Sie hier selbst ab.
proposal-opens = Beginnt am { $opens }.
proposal-vote-until = Stimmen Sie bis { $until } ab.
proposal-why = Begründung
proposal-options = Optionen
proposal-your-vote-recorded = Ihre Stimme ist erfasst
proposal-final = Sie ist endgültig.
proposal-you-can-change = Sie können sie bis zum Ende der Abstimmung ändern.
proposal-voting-waits-you = <b>Die Abstimmung wartet auf Sie:</b> Alle anderen haben abgestimmt oder sind vertreten.
proposal-change-your-vote = Stimme ändern
proposal-show-exact-reason = Genauen Grund anzeigen
proposal-how-decided = Wie entschieden wird
proposal-your-signature-valid = Ihre Unterschrift gilt nur für genau diesen Text und diese Regeln.
proposal-show-them-word-word = Im Wortlaut anzeigen

## propose

propose-who-decides = Wer entscheidet?
propose-draft-already-submitted = Dieser Entwurf wurde schon als { $id } eingereicht.
propose-only-owner-can = Nur der Verfasser kann diesen Entwurf einreichen, in dem Browser, in dem er beigetreten ist.
propose-elect = { $title }: Wahl von { $name }
propose-one-candidate-people = Bei nur einer Kandidatur wird dafür oder dagegen gestimmt. Das Formular ist jetzt so eingestellt. Prüfen Sie den Titel, oder wählen Sie eine andere Art der Antwort und fügen Sie eine zweite Option hinzu.
propose-your-proposal-cannot = Ihr Antrag kann gerade nicht geprüft werden. Ihre Eingaben sind noch da. Versuchen Sie es gleich noch einmal.
propose-amount = Betrag ({ $name })
propose-enter-amount-whole = Geben Sie den Betrag für { $name } als ganze Zahl über 0 ein, etwa 1500.
propose-amount-name-amount = Betrag ({ $name }): { $amount }
propose-run-off = Stichwahl: { $title }
propose-enter-title = Geben Sie einen Titel ein.
propose-title-character-characters-shorten = { $found ->
    [one] Der Titel hat { $found } Zeichen. Kürzen Sie ihn auf { $title_chars_max }.
   *[other] Der Titel hat { $found } Zeichen. Kürzen Sie ihn auf { $title_chars_max }.
  }
propose-write-time-until = Geben Sie die Zeit bis zum Bericht als Zahl von Tagen an, etwa 180.
propose-give-least-two-options = Geben Sie mindestens zwei Optionen an.
propose-give-most-options = Geben Sie höchstens { $options_max } Optionen an.
propose-line-options-repeats = Zeile { $number } der Optionen wiederholt „{ $name }“.
propose-only-vote-which = Eine solche Mehrheit kann nur verlangt werden, wenn Optionen ausgewählt werden.
propose-write-how-many = Geben Sie an, wie viele jede Person wählen kann: eine Zahl von 1 bis { $options }, der Anzahl der Optionen.
propose-write-how-many-elected = Geben Sie an, wie viele gewählt werden: eine Zahl von 1 bis { $options }, der Anzahl der Optionen.
propose-line-options-no = Zeile { $number } der Optionen, „{ $line }“, hat keinen Namen. Schreiben Sie ihn vor die Kosten, etwa „Bäume: 1500“.
propose-line-options-needs = Zeile { $number } der Optionen, „{ $line }“, braucht am Ende die Kosten: eine ganze Zahl über 0, ohne Nachkommastellen, etwa „Bäume: 1500“.
propose-give-short-currency = Geben Sie die Währung kurz an, etwa € oder CHF.
propose-enter-budget-whole = Geben Sie das Budget als ganze Zahl über 0 ein, etwa 5000.
propose-some-sums-others = Einige Beträge sind in { $currency }, andere in { $other }. Verwenden Sie nur eine Währung.
propose-line-options-costs = Zeile { $number } der Optionen kostet { $amount }, also mehr als das ganze Budget.
propose-must-after-voting-opens = { $event } muss nach dem Beginn der Abstimmung liegen.
propose-must-future = { $event } muss in der Zukunft liegen.
propose-enter-day-time = Geben Sie Tag und Uhrzeit für den Beginn der Abstimmung ein.
propose-time-when-voting-opens = Der Beginn der Abstimmung
propose-enter-day-time-when = Geben Sie Tag und Uhrzeit für das Ende der Abstimmung ein.
propose-time-when-voting-ends = Das Ende der Abstimmung
propose-choose-most-members-groups = Wählen Sie höchstens { $chosen_max } Mitglieder oder Gruppen aus.
propose-you-chosen-members = Sie haben Mitglieder namentlich und zusätzlich auf andere Weise ausgewählt. Nutzen Sie nur einen Weg.
propose-vote-between-options = Eine Abstimmung zwischen Optionen hat immer die Kategorie „normal“. Wählen Sie stattdessen „Dafür oder dagegen“.
propose-write-how-many-must = Geben Sie an, wie viele abstimmen müssen, etwa 4 (Zahl der Personen), 50 % oder 2/3.
propose-write-rounds-number = Geben Sie die Runden als Zahl an, etwa 2.
propose-write-share-votes = Geben Sie den nötigen Anteil der Stimmen so an: 75 % oder 2/3.
propose-vote-counted-way = Eine Abstimmung, die so ausgezählt wird, kann nicht geheim sein. Sie können die Antworten bis zum Ende der Abstimmung verbergen.
propose-write-how-much = Geben Sie an, wie viel eine fehlende Stimme zählt, etwa 1/10 oder 10 %.
propose-write-how-long = Geben Sie an, wie lange die nötige Mehrheit bestehen muss: in Tagen, etwa 7, oder in Stunden, etwa 12h.
propose-voting-must-last = Die Abstimmung muss länger dauern als die Zeit, in der die nötige Mehrheit bestehen muss.
propose-people-must-see = Man muss sehen können, ob die nötige Mehrheit besteht. Daher können die Antworten nicht verborgen sein.
propose-write-how-often = Geben Sie als Zahl an, wie oft sich die Abstimmung wiederholt, etwa 2.
propose-say-how-often = Geben Sie an, wie oft sich die Abstimmung wiederholt.
propose-number-votes-must = Die Zahl der Abstimmungen muss zwischen 2 und { $repeats_max } liegen.
propose-enter-day-time-when-votes = Geben Sie Tag und Uhrzeit für das Ende der Serie ein.
propose-time-when-votes-stop = Das Ende der Serie
propose-give-either-number = Geben Sie entweder die Zahl der Abstimmungen oder das Ende der Serie an.
propose-vote-repeats-cannot = Eine wiederkehrende Abstimmung kann nicht zu einem festen Zeitpunkt enden. Wählen Sie, wie viele Tage sie dauert.
propose-secret-vote-cannot-repeat = Eine geheime Abstimmung kann nicht wiederkehrend sein.
propose-computer = wie auf diesem Computer
propose-present = (zurzeit { $needed } von { $electors })
propose-present-can-vote = Zurzeit stimmberechtigt: { $size }. Geben Sie eine Zahl von 1 bis { $size } ein oder einen Anteil wie 50 %.
propose-too-few-for-secrecy = Für eine geheime Abstimmung können zu wenige abstimmen: { $size }, nötig sind { $needed }.
propose-write-how-many-must-vote = Geben Sie als Anteil an, wie viele abstimmen müssen, etwa 50 % oder 2/3.
propose-you-can-only = Sie können nur eine höhere Beteiligung verlangen als die Regeln. Geben Sie mindestens { $people } (Zahl der Personen) oder { $percent } % ein, oder nichts.
propose-you-can-only-ask = Sie können nur eine höhere Beteiligung verlangen als die Regeln. Geben Sie mindestens { $percent } % ein, oder nichts.
propose-you-can-only-ask-larger = Sie können nur einen größeren Anteil verlangen als die Regeln. Diese verlangen { $share }.
propose-vote = Eine Abstimmung
propose-a-vote-category = Eine Abstimmung der Kategorie „{ $category }“
propose-only-one-round = { $vote } hat nur eine Runde. Lassen Sie das Feld für die Runden leer.
propose-most-round-rounds = { $allowed ->
    [one] { $vote } hat höchstens { $allowed } Runde.
   *[other] { $vote } hat höchstens { $allowed } Runden.
  }
propose-lasts-least = { $vote } dauert mindestens { $least_s }.
propose-round-rounds-lasts-least = { $rounds ->
    [one] { $vote } mit { $rounds } Runde dauert mindestens { $least_s }.
   *[other] { $vote } mit { $rounds } Runden dauert mindestens { $least_s }.
  }
propose-lasts-most = { $vote } dauert höchstens { $voting_period_max_s }.
propose-options = Optionen
propose-one-option-each-line = Eine Option pro Zeile.
propose-write-cost-end = Schreiben Sie die Kosten ans Ende jeder Zeile, etwa „Bäume: 1500“.
propose-title = Titel
propose-text = Text
propose-you-can-use = Möglich sind **fett**, *kursiv*, ## Überschriften, - Listen und [Wörter](https://adresse).
propose-submit-your-draft = Ihren Entwurf einreichen
propose-choose-other-settings = Wählen Sie hier die übrigen Einstellungen. Um Titel, Text oder Optionen zu ändern, gehen Sie <a>zurück zum Entwurf</a>.
propose-amend-motion = Änderungsantrag stellen
propose-write-whole-motion = Schreiben Sie den ganzen Sachantrag so, wie er lauten soll. Die Versammlung stimmt zuerst über diesen Wortlaut ab.
propose-what-do-you = Worüber soll entschieden werden?
propose-meeting-whose-chair = Dies ist für <a>eine Versammlung</a>, deren Leitung die Abstimmung eröffnet und schließt.
propose-there-problem = Es gibt ein Problem
propose-you-not-signed = Sie sind nicht angemeldet. Um einen Antrag zu stellen, nutzen Sie den Browser, in dem Sie beigetreten sind, oder gehen Sie zu <a>Ihre Schlüssel</a>.
propose-you-can-read = Sie können in dieser Gruppe lesen, aber keine Anträge stellen. Ein Inhaber kann Ihre Rolle ändern.
propose-run-off-between = Dies ist eine Stichwahl zwischen den führenden Optionen von <a>{ $original }</a>.
propose-copy-without-votes = Dies ist eine Kopie von <a>{ $original }</a>, ohne die abgegebenen Stimmen.
propose-look-over-times-settings = Prüfen Sie die Zeiten und Einstellungen.
propose-draft-options-vote = Der Entwurf enthält Optionen. Bei „Dafür oder dagegen“ fallen sie weg.
propose-budget = Budget
propose-currency = Währung
propose-like-chf-you = Etwa € oder CHF. Sie können das Feld leer lassen.
propose-how-many-elected = Wie viele werden gewählt?
propose-leave-empty-single-winner = Lassen Sie das Feld leer, wenn nur eine Option gewinnt.
propose-how-many-can = Wie viele kann jede Person wählen?
propose-leave-empty-no-limit = Lassen Sie das Feld leer, wenn es keine Grenze gibt.
propose-raise-shares-spend = Anteile erhöhen, um den Rest auszugeben
propose-what-if-options-tied = Was gilt bei Gleichstand?
propose-if-tie-decides = Wenn ein Gleichstand nichts entscheidet, können Sie eine Stichwahl durchführen.
propose-add-none-these = „Keine davon“ hinzufügen. Gewinnt diese Option, bleibt der Sitz unbesetzt.
propose-what-does-need-win = Welche Mehrheit ist nötig?
propose-what-does-option = Welche Mehrheit braucht eine Option?
propose-if-none-you = Wenn keine sie erreicht, können Sie eine Stichwahl durchführen.
propose-large-amount-needs = Ein hoher Betrag braucht eine größere Mehrheit. Wenn es keinen Betrag gibt, lassen Sie das Feld leer.
propose-who-sees-answers = Wer sieht die Antworten?
propose-let-only-some = Nur bestimmte Mitglieder entscheiden lassen
propose-choose-members-name = Wählen Sie Mitglieder namentlich oder ganze Gruppen aus. Wenn Sie niemanden auswählen, entscheiden alle.
propose-all-members-kind = Oder alle Mitglieder einer Art
propose-whole-groups = Oder ganze Gruppen
propose-only-people-no-programs = Nur Personen, keine Programme
propose-more-settings = Weitere Einstellungen
propose-when-does-voting-open = Wann beginnt die Abstimmung?
propose-everybody-can-always = Alle können immer sehen, wer abgestimmt hat.
propose-server-does-not = Dieser Server erlaubt keine geheimen Abstimmungen. Bitten Sie den Betreiber, sie zu erlauben.
propose-secret-votes-need = Geheime Abstimmungen brauchen ein Komitee, das diesem Server fehlt. Bitten Sie den Betreiber darum.
propose-what-does-need-pass = Was ist für die Annahme nötig?
propose-share-votes-needs = Nötiger Anteil der Stimmen
propose-hint-threshold = Zum Beispiel 80 % oder 4/5. Für die übliche Regel lassen Sie das Feld leer.
propose-how-rankings-counted = Wie werden Rangfolgen ausgezählt?
propose-how-important = Wie wichtig ist der Antrag?
propose-more-important-decision = Ein wichtigerer Beschluss braucht eine größere Mehrheit.
propose-how-many-must-vote = Wie viele müssen abstimmen?
propose-like-4-people = Zum Beispiel 4 (Zahl der Personen), 50 % oder 2/3. Für die übliche Regel lassen Sie das Feld leer.
propose-how-much-does = Wie stark zählt eine fehlende Stimme dagegen?
propose-like-1-10 = Zum Beispiel 1/10 für ein Zehntel einer Stimme. Bei geringer Beteiligung ist dann eine größere Mehrheit nötig.
propose-approve-early-once = Vorzeitig annehmen, wenn die nötige Mehrheit so lange besteht
propose-like-7-days = Zahl der Tage, etwa 7. Bis dahin können alle ihre Stimme ändern.
propose-how-many-rounds-most = Wie viele Runden höchstens?
propose-after-round-without = Nach einer Runde ohne Beschluss wird erneut abgestimmt.
propose-repeat-vote = Diese Abstimmung wiederholen
propose-repeat-every = Wiederholen alle
propose-unit = Einheit
propose-after-days-weeks = Nach Tagen, Wochen oder Monaten beginnt eine Abstimmung zur selben Uhrzeit (Zeitzone: { $zone }).
propose-number-votes-all = Zahl der Abstimmungen insgesamt
propose-votes-stop = Oder Ende der Serie
propose-why-do-you-propose = Warum stellen Sie den Antrag?
propose-what-effect-do = Welche Wirkung erwarten Sie?
propose-like-no-leaks-winter = Etwa „Das Dach bleibt diesen Winter dicht“.
propose-report-effect-after = Frist für den Bericht über die Wirkung
propose-like-180-days = Zahl der Tage ab dem Ende der Abstimmung, etwa 180.
propose-check-before-you-open = Vor dem Eröffnen prüfen
propose-write-others-first = Erst gemeinsam schreiben

## questions

questions-nobody-can-comment = Während einer verborgenen oder geheimen Abstimmung kann niemand kommentieren, da ein Kommentar eine Antwort verraten könnte.
questions-comments-can-added = Kommentare sind nur möglich, solange ein Antrag geprüft oder über ihn abgestimmt wird.
questions-questions-answers = Fragen und Antworten
questions-proposal-written-draft = Dieser Antrag ist in <a>einem Entwurf</a> entstanden.
questions-read-comment-all-comments = { $count ->
    [one] Den Kommentar lesen
   *[other] Alle { $count } Kommentare lesen
  }
questions-ask-answer-question = Frage stellen oder beantworten
questions-read-comments = Kommentare lesen
questions-ask-question = Frage stellen
questions-questions-about = Fragen zu { $title }
questions-nobody-asked-anything = Niemand hat etwas gefragt.
questions-your-question-answer = Ihre Frage oder Antwort
questions-not-signed = Nicht unterschrieben.
questions-comments-not-part = Kommentare sind nicht Teil des Antrags, und über sie wird nicht abgestimmt. Nur Mitglieder Ihrer Gruppe sehen sie.

## refusal

refusal-unknown-proposal = diesen Antrag gibt es nicht
refusal-unknown-member = dieses Mitglied gibt es nicht
refusal-not-in-electorate = Sie waren zu Beginn der Abstimmung nicht stimmberechtigt
refusal-voter-removed = Ihre Mitgliedschaft ist beendet, daher können Sie nicht abstimmen
refusal-below-awareness-floor = Ihr gemeldeter Bewusstseinsgrad ist für diese Abstimmung zu niedrig
refusal-voter-suspended = Sie wurden durch Beschluss gesperrt, daher können Sie nicht abstimmen
refusal-voter-not-named = dieser Antrag nennt seine Stimmberechtigten, und Sie gehören nicht dazu
refusal-voter-filtered-out = diese Abstimmung ist nur für bestimmte Gruppen oder Arten von Mitgliedern, und Sie gehören nicht dazu
refusal-voter-not-attested = Sie können erst abstimmen, wenn die Registrierungsstelle Ihren Schlüssel bestätigt hat
refusal-voter-joined-later = Sie sind nach Beginn der Abstimmung beigetreten; an späteren Abstimmungen können Sie teilnehmen
refusal-voter-not-decider = dieser Antrag betrifft alle Bereiche, und Sie gehören nicht zu denen, die darüber entscheiden
refusal-key-too-new = dieser Antrag betrifft alle Bereiche, und jemand anderes hat Ihnen diesen Schlüssel vor weniger als sieben Tagen gegeben
refusal-key-cannot-replace = Sie haben in dieser geheimen Abstimmung schon abgestimmt, und ein Schlüssel, den Ihnen jemand anderes während der Abstimmung gegeben hat, kann das nicht ändern
refusal-voter-left-group = Sie sind in keiner Gruppe mehr, an die sich diese Anfrage richtet
refusal-already-voted = Sie haben in dieser Runde schon abgestimmt
refusal-newer-vote-counts = es zählt schon eine neuere Stimme von Ihnen; prüfen Sie die Uhr dieses Geräts, und stimmen Sie erneut ab
refusal-voting-not-open = die Abstimmung hat noch nicht begonnen
refusal-voting-opens-later = die Abstimmung beginnt am { $time }
refusal-voting-closed = die Abstimmung ist beendet
refusal-invalid-choice = diese Antwort ist in dieser Abstimmung nicht möglich
refusal-nothing-chosen = wählen Sie mindestens eine Option, oder enthalten Sie sich
refusal-equal-ranks = vergeben Sie jeden Platz nur an eine Option
refusal-credits-on-both-sides = setzen Sie Ihre Punkte nur auf eine Seite, dafür oder dagegen
refusal-too-many-credits = { $credits ->
    [one] Sie haben { $credits } Punkt und können nicht { $spent } einsetzen
   *[other] Sie haben { $credits } Punkte und können nicht { $spent } einsetzen
  }
refusal-vote-is-secret = diese Abstimmung ist geheim, und Ihr Stimmzettel war nicht verschlüsselt; laden Sie die Seite neu
refusal-too-many-replacements = { $max ->
    [one] in einer geheimen Abstimmung können Sie Ihre Stimme höchstens einmal ändern
   *[other] in einer geheimen Abstimmung können Sie Ihre Stimme höchstens { $max }-mal ändern
  }
refusal-no-room-for-reasons = der Bereich hat keinen Speicherplatz mehr; stimmen Sie mit einer kürzeren Begründung ab, oder bitten Sie einen Betreiber um mehr Platz
refusal-ballots-deleted = die Stimmzettel dieser Abstimmung wurden gelöscht
refusal-signed-other-content = was Sie unterschrieben haben, stimmt nicht mehr überein; laden Sie die Seite neu
refusal-wrong-clock = die Unterschrift ist zu alt oder zu neu; prüfen Sie die Uhr dieses Geräts, und versuchen Sie es erneut
refusal-bad-signature = die Unterschrift ist ungültig
refusal-key-not-yours = dieser Schlüssel gehört nicht Ihnen, oder er gilt nicht mehr
refusal-key-in-use = dieser Schlüssel gehört schon einem Mitglied
refusal-too-many-keys = { $max ->
    [one] ein Mitglied kann höchstens { $max } Schlüssel haben; widerrufen Sie einen, der nicht mehr genutzt wird
   *[other] ein Mitglied kann höchstens { $max } Schlüssel haben; widerrufen Sie einen, der nicht mehr genutzt wird
  }
refusal-too-many-former-keys = dieses Mitglied hatte schon zu viele Schlüssel; bitten Sie einen Administrator um Hilfe
refusal-unknown-key = das Mitglied hat keinen solchen Schlüssel
refusal-last-key = dies ist der letzte Schlüssel des Mitglieds, daher kann er nicht widerrufen werden
refusal-key-not-given = Sie können nur einen Schlüssel ablehnen, den Ihnen jemand anderes in den letzten sieben Tagen gegeben hat
refusal-key-cannot-refuse = Sie können einen neuen Schlüssel nur mit einem Schlüssel ablehnen, den Sie schon vorher hatten
refusal-may-not-change-key = Sie dürfen die Schlüssel dieses Mitglieds nicht ändern
refusal-text-too-long = { $field }: zu lang; die Länge beträgt { $found }, die Grenze liegt bei { $max }
refusal-wrong-length = { $field }: die Länge muss zwischen 1 und { $max } liegen
refusal-not-one-line = { $field }: schreiben Sie eine einzige Zeile ohne Sonderzeichen
refusal-out-of-range = { $field }: wählen Sie einen Wert von { $least } bis { $most }
refusal-field-required = die Regeln verlangen einen Wert für { $field }
refusal-not-a-name = ein Name kann 1 bis 64 Zeichen haben (Buchstaben von A bis Z, Ziffern und . _ : -) und muss mit einem Buchstaben oder einer Ziffer beginnen
refusal-time-passed = dieser Zeitpunkt ist schon vorbei
refusal-opens-too-late = die Abstimmung muss spätestens am { $latest } beginnen
refusal-deadline-out-of-range = die Abstimmung muss zwischen { $earliest } und { $latest } enden
refusal-period-out-of-range = die Abstimmung muss mindestens { $least_s } und darf höchstens { $most_s } dauern
refusal-too-many-rounds = { $max ->
    [one] diese Abstimmung kann höchstens { $max } Runde haben
   *[other] diese Abstimmung kann höchstens { $max } Runden haben
  }
refusal-option-count = { $max ->
    [one] eine Abstimmung über Optionen braucht 2 bis { $max } Option
   *[other] eine Abstimmung über Optionen braucht 2 bis { $max } Optionen
  }
refusal-option-twice = eine Option ist doppelt aufgeführt
refusal-threshold-too-low = die Mehrheit muss mehr als die Hälfte der Stimmen betragen
refusal-threshold-below-rules = ein Antrag dieser Art braucht eine Mehrheit von mindestens { $least }
refusal-quorum-below-rules = die Regeln verlangen ein Quorum von mindestens { $least }, und ein Antrag kann es nur erhöhen
refusal-method-too-weak = ein Antrag dieser Wichtigkeit muss auf die übliche Weise ausgezählt werden
refusal-options-too-important = eine Abstimmung über Optionen kann diese Wichtigkeit nicht haben; lassen Sie die Option zuerst in einer normalen Abstimmung wählen und danach dafür oder dagegen stimmen
refusal-tier-not-met = dieser Betrag braucht eine größere Mehrheit oder mehr Zustimmungen, als der Antrag verlangt
refusal-too-few-voters = { $min ->
    [one] diese Abstimmung braucht mindestens { $min } stimmberechtigte Person, hat aber nur { $found }
   *[other] diese Abstimmung braucht mindestens { $min } Stimmberechtigte, hat aber nur { $found }
  }
refusal-too-many-voters = { $max ->
    [one] ein Antrag kann höchstens { $max } stimmberechtigte Person haben
   *[other] ein Antrag kann höchstens { $max } Stimmberechtigte haben
  }
refusal-elector-not-attested = { $member } kann erst abstimmen, wenn die Registrierungsstelle den Schlüssel bestätigt hat
refusal-empty-group = in der Gruppe { $group } ist niemand
refusal-nobody-has-power = niemand unter den Stimmberechtigten hat ein Stimmgewicht
refusal-repeats-with-deadline = eine wiederkehrende Abstimmung braucht eine Dauer statt eines festen Endes
refusal-repeats-without-end = { $max ->
    [one] eine wiederkehrende Abstimmung muss 2- bis { $max }-mal stattfinden
   *[other] eine wiederkehrende Abstimmung muss 2- bis { $max }-mal stattfinden
  }
refusal-repeats-too-soon = jede Abstimmung muss enden, bevor die nächste beginnt
refusal-secret-not-allowed = geheime Abstimmungen sind hier nicht erlaubt
refusal-secret-not-ready = das Komitee kann zurzeit keine geheime Abstimmung durchführen
refusal-secret-method = eine geheime Abstimmung kann nicht auf diese Weise ausgezählt werden
refusal-secret-repeats = eine wiederkehrende Abstimmung kann nicht geheim sein
refusal-secret-rounds = eine geheime Abstimmung hat nur eine Runde
refusal-secret-against-rules = die Regeln dieses Bereichs sind mit einer geheimen Abstimmung nicht vereinbar
refusal-too-many-open = { $max ->
    [one] Sie können höchstens { $max } offenen Antrag haben; warten Sie, bis er beendet ist
   *[other] Sie können höchstens { $max } offene Anträge haben; warten Sie, bis einer beendet ist
  }
refusal-may-not-propose = Sie dürfen zurzeit keine Anträge stellen
refusal-not-your-proposal = das dürfen Sie mit dem Antrag einer anderen Person nicht tun
refusal-vote-of-electors = diese Abstimmung gehört inzwischen den Stimmberechtigten; nur die Verwaltung oder die Administration kann sie abbrechen
refusal-wrong-status = das ist beim jetzigen Stand des Antrags nicht möglich; laden Sie die Seite neu
refusal-too-early = das ist ab { $time } möglich
refusal-too-late = das war bis { $time } möglich
refusal-not-certified = das Komitee hat das Ergebnis noch nicht bestätigt; versuchen Sie es gleich noch einmal
refusal-already-appealed = Sie haben gegen diesen Beschluss schon Einspruch eingelegt
refusal-too-many-appeals = { $max ->
    [one] { $max } stimmberechtigte Person hat schon Einspruch eingelegt, und die Prüfung läuft
   *[other] { $max } Stimmberechtigte haben schon Einspruch eingelegt, und die Prüfung läuft
  }
refusal-may-not-appeal = nur die Stimmberechtigten eines Antrags können Einspruch dagegen einlegen
refusal-may-not-review = nur Prüfende und Administratoren können über einen Einspruch entscheiden
refusal-delegation-to-self = Sie können Ihre Stimme nicht sich selbst übertragen
refusal-delegation-circle = Ihre Stimme käme zu Ihnen zurück oder würde zu oft weitergegeben; übertragen Sie sie jemand anderem
refusal-delegation-too-long = { $max ->
    [one] Stimmen würden mehr als einmal weitergegeben; übertragen Sie Ihre Stimme jemandem, der selbst abstimmt
   *[other] Stimmen würden mehr als { $max }-mal weitergegeben; übertragen Sie Ihre Stimme jemandem, der selbst abstimmt
  }
refusal-member-exists = die Kennung { $member } ist schon vergeben
refusal-member-removed = { $member } ist nicht mehr Mitglied
refusal-readers-may-not = Sie können hier nur lesen; ein Inhaber des Bereichs kann Ihnen eine andere Rolle geben
refusal-may-not-change-members = Sie dürfen dieses Mitglied weder hinzufügen noch entfernen
refusal-may-not-give-roles = nur Inhaber des Bereichs können Rollen vergeben
refusal-may-not-change-groups = nur Verwalter und Inhaber des Bereichs können Gruppen ändern
refusal-group-of-rule = nur Inhaber können die Gruppe { $group } ändern, da eine Regel für Freigaben sie nennt
refusal-too-many-groups = { $max ->
    [one] ein Mitglied kann in höchstens { $max } Gruppe sein
   *[other] ein Mitglied kann in höchstens { $max } Gruppen sein
  }
refusal-may-not-rename = nur das Mitglied selbst und Inhaber des Bereichs können diesen Namen ändern
refusal-space-limit = der Bereich hat eine seiner Grenzen erreicht; ein Betreiber kann sie anheben
refusal-space-closed = der Bereich ist geschlossen, weil er gelöscht wird
refusal-forbidden = das dürfen Sie nicht
refusal-may-not-change-look = nur Betreiber und Inhaber des Bereichs können sein Aussehen ändern
refusal-not-a-colour = das ist keine gültige Farbe
refusal-colour-too-pale = Text in dieser Farbe ist zu blass zum Lesen; nehmen Sie eine dunklere, etwa { $colour }
refusal-logo-format = das Logo muss ein PNG-, JPEG- oder WebP-Bild sein
refusal-logo-animated = das Logo darf nicht animiert sein
refusal-logo-too-large = das Logo ist zu groß; verkleinern Sie es
refusal-draft-not-found = das gibt es nicht mehr, oder Sie dürfen es nicht sehen
refusal-draft-deleted = das wurde gelöscht
refusal-draft-forbidden = Sie dürfen diese Änderung nicht vornehmen
refusal-key-unknown-after-restore = der Cluster kennt diesen Schlüssel nicht; bei einer Wiederherstellung gingen die Schlüssel verloren, die zwischen { $returned_to } und { $at } hinzukamen
refusal-draft-too-large = { $found ->
    [one] das ist zu lang; es hätte { $found } Byte, die Grenze liegt bei { $max }
   *[other] das ist zu lang; es hätte { $found } Bytes, die Grenze liegt bei { $max }
  }
refusal-draft-full = für mehr ist kein Platz, da die Grenze von { $max } erreicht ist
refusal-draft-version-unknown = Ihre letzten Änderungen sind hier noch nicht angekommen; bewahren Sie Ihren Text auf, und versuchen Sie es erneut
refusal-draft-submitted = der Entwurf ist zum Antrag geworden und kann nicht mehr geändert werden
refusal-too-many-drafts = { $max ->
    [one] Sie können höchstens { $max } eigenen Entwurf haben; reichen Sie ihn ein, oder löschen Sie ihn
   *[other] Sie können höchstens { $max } eigene Entwürfe haben; reichen Sie einen ein, oder löschen Sie einen
  }
refusal-may-not-write = Sie können hier lesen, aber nicht schreiben
refusal-comments-paused = während einer verborgenen oder geheimen Abstimmung kann niemand kommentieren
refusal-comments-closed = dieser Antrag kann zurzeit nicht kommentiert werden
refusal-search-empty = es fehlt ein Suchwort
refusal-search-too-long = die Suche ist zu lang; verwenden Sie weniger Wörter
refusal-meeting-may-not-take-part = nur stimmberechtigte Mitglieder dürfen an einer Versammlung teilnehmen
refusal-meeting-may-not-call = nur Verwalter und Inhaber können eine Versammlung einberufen
refusal-meeting-may-not-preside = das können nur die Versammlungsleitung und die stellvertretende Leitung
refusal-meeting-may-not-keep-minutes = nur Versammlungsleitung, stellvertretende Leitung und Protokollführung können das Protokoll schreiben oder unterschreiben
refusal-meeting-unknown = in Ihrem Bereich gibt es diese Versammlung nicht
refusal-meeting-no-rules = die Mitglieder haben noch keine Regeln für Versammlungen beschlossen
refusal-meeting-rules-changed = die Mitglieder haben die Regeln geändert, seit diese Versammlung geplant wurde; planen Sie sie neu
refusal-meeting-rules-not-alone = die Regeln für Versammlungen müssen der einzige Inhalt ihres Antrags sein
refusal-meeting-planned = diese Versammlung ist schon geplant
refusal-meeting-length = eine Versammlung muss nach ihrem Beginn enden, und zwar innerhalb eines Tages
refusal-meeting-too-far-ahead = eine Versammlung kann höchstens ein Jahr im Voraus geplant werden
refusal-meeting-same-officer = Versammlungsleitung, stellvertretende Leitung und Protokollführung müssen verschiedene Mitglieder sein
refusal-meeting-no-voter = { $member } ist kein stimmberechtigtes Mitglied
refusal-meeting-short-notice = { $days ->
    [one] die Regeln verlangen eine Einberufungsfrist von { $days } Tag, daher kann die Versammlung frühestens am { $earliest } beginnen
   *[other] die Regeln verlangen eine Einberufungsfrist von { $days } Tagen, daher kann die Versammlung frühestens am { $earliest } beginnen
  }
refusal-meeting-noticed = diese Versammlung wurde schon einberufen
refusal-meeting-not-noticed = niemand hat diese Versammlung einberufen
refusal-meeting-not-an-item = auf der Tagesordnung können nur Anträge für diese Versammlung stehen, deren Abstimmung noch nicht begonnen hat
refusal-meeting-over = die Versammlung ist beendet
refusal-meeting-not-over = die Versammlung ist noch nicht beendet; beenden Sie sie zuerst
refusal-meeting-full = die Versammlung hat für mehr davon keinen Platz, da die Grenze von { $max } erreicht ist
refusal-meeting-no-proxies = die Regeln für Versammlungen erlauben keine Vollmachten
refusal-meeting-own-proxy = Sie können sich nicht selbst eine Vollmacht erteilen
refusal-meeting-holds-proxy = Sie haben eine Vollmacht übernommen und können sie nicht weitergeben; geben Sie sie zuerst zurück
refusal-meeting-gave-proxy = Sie haben eine Vollmacht erteilt und können keine übernehmen; ziehen Sie zuerst Ihre zurück
refusal-meeting-no-proxy = { $member } hat Ihnen für diese Versammlung keine Vollmacht erteilt
refusal-meeting-too-many-proxies = { $max ->
    [one] nach den Regeln kann ein Mitglied höchstens { $max } Vollmacht übernehmen
   *[other] nach den Regeln kann ein Mitglied höchstens { $max } Vollmachten übernehmen
  }
refusal-meeting-unfit-setting = eine Abstimmung in einer Versammlung kann diese Einstellung nicht haben: { $setting }
refusal-meeting-deadline = die Abstimmung muss zum spätesten Ende der Versammlung enden, am { $time }
refusal-meeting-same-text = { $proposal } hat denselben Text oder ist eine Kopie davon, und eine Versammlung stimmt über einen Text nur einmal ab
refusal-meeting-foreign-proposal = { $proposal } ist kein Antrag für diese Versammlung
refusal-meeting-not-on-agenda = die Regeln erlauben nur Abstimmungen, die in der Einberufung genannt sind
refusal-meeting-chair-opens = nur die Versammlungsleitung oder die stellvertretende Leitung kann eine Abstimmung der Versammlung eröffnen
refusal-meeting-chair-cancels = nur die Versammlungsleitung oder die stellvertretende Leitung kann eine Abstimmung der Versammlung annullieren
refusal-meeting-vote-running = { $proposal } hat noch kein Ergebnis
refusal-meeting-no-quorum = { $found ->
    [one] { $found } Mitglied ist anwesend oder vertreten, beschlussfähig ist die Versammlung ab { $needed }
   *[other] { $found } Mitglieder sind anwesend oder vertreten, beschlussfähig ist die Versammlung ab { $needed }
  }
refusal-meeting-no-time-left = diese Abstimmung muss { $period_s } dauern, und die Versammlung endet vorher
refusal-meeting-unsigned = die Versammlung wurde geplant, bevor es ein Komitee gab, und dieses kann sie nicht prüfen; planen Sie sie neu
refusal-meeting-round-not-open = diese Runde der Abstimmung läuft nicht
refusal-meeting-last-call-begun = der letzte Aufruf hat begonnen und kann weder wiederholt noch zurückgezogen werden
refusal-meeting-visible-answers = alle sehen den Zwischenstand dieser Abstimmung, daher endet sie, wenn alle Anwesenden abgestimmt haben
refusal-meeting-needs-reason = jemand hat schon abgestimmt, daher braucht das Protokoll eine Begründung
refusal-meeting-not-amendable = zu { $proposal } ist kein Änderungsantrag möglich; das geht nur bei einem Sachantrag mit „Dafür oder dagegen“, dessen Abstimmung noch bevorsteht
refusal-meeting-other-settings = dieser Antrag muss das Verfahren, das Quorum und die Einstellungen von { $proposal } haben
refusal-meeting-amendment-not-passed = { $proposal } wurde nicht als Änderungsantrag zu diesem Sachantrag angenommen
refusal-meeting-other-wording = dieser Antrag muss genau den Wortlaut von { $proposal } haben
refusal-meeting-amended = { $proposal } ist ein Änderungsantrag zu diesem Sachantrag; lassen Sie zuerst darüber abstimmen, und bringen Sie bei Annahme die geänderte Fassung ein
refusal-meeting-other-candidates = dieser Antrag muss die Texte von { $proposal } haben und darf nur die dort verbliebenen Kandidierenden enthalten
refusal-meeting-unsigned-copy = die Versammlungsleitung muss diesen Antrag unterschreiben
refusal-meeting-no-tie = { $proposal } endete nicht mit einem unaufgelösten Gleichstand
refusal-meeting-lot-options = das Los muss { $count } der gleichauf liegenden Optionen bestimmen
refusal-meeting-lot-recorded = das Los dieser Abstimmung wurde schon festgehalten
refusal-meeting-lot-witness = ein anderes anwesendes Mitglied muss dasselbe Los bestätigen
refusal-meeting-minutes-signed = das Protokoll ist unterschrieben und kann nicht geändert werden
refusal-meeting-other-draft = dies ist nicht der neueste Entwurf des Protokolls; lesen Sie es erneut
refusal-meeting-misplaced-entry = der Eintrag gehört nicht an diese Stelle in der Aufzeichnung der Versammlung
refusal-meeting-only-wording = dieser Änderungsantrag hat nur über den Wortlaut von { $proposal } entschieden, daher gibt es nichts umzusetzen
refusal-busy = es gibt zu viele Anfragen; warten Sie einen Moment, und versuchen Sie es erneut
refusal-no-leader = der Cluster kann gerade nicht antworten; versuchen Sie es gleich noch einmal
refusal-outcome-unknown = es ist nicht sicher, ob dies angekommen ist; senden Sie es erneut, denn nichts wird doppelt ausgeführt
refusal-ballot-held = Ihre Stimme ist noch nicht erfasst, zählt aber vielleicht trotzdem; senden Sie sie erneut, um es herauszufinden
refusal-field-title = Titel
refusal-field-description = Beschreibung
refusal-field-reason = Begründung
refusal-field-name = Name
refusal-field-report = Bericht
refusal-field-agenda = Tagesordnung
refusal-meeting-overtaken = der Änderungsantrag { $proposal } hat den Wortlaut bereits geändert. Legen Sie den Antrag erneut vor, und übertragen Sie diesen Änderungsantrag auf den neuen Wortlaut
refusal-meeting-count-seen = die Abstimmung { $proposal } wurde bei sichtbarem Zwischenstand abgebrochen, daher kann diese Versammlung nicht erneut darüber abstimmen

## registrar

registrar-request-requests-pending = { $max ->
    [one] es ist schon { $max } Anfrage offen; versuchen Sie es erneut, wenn ein Betreiber darüber entschieden hat
   *[other] es sind schon { $max } Anfragen offen; versuchen Sie es erneut, wenn ein Betreiber über einige entschieden hat
  }
registrar-operator-refused-your = ein Betreiber hat Ihre Anfrage abgelehnt; fragen Sie nach dem Grund, oder melden Sie sich an, falls diese Registrierungsstelle das anbietet
registrar-invitation-incomplete-changed = die Einladung ist unvollständig, wurde verändert oder stammt von einer anderen Registrierungsstelle: Kopieren Sie den ganzen Link
registrar-invitation-another-cluster = die Einladung gilt für einen anderen Cluster
registrar-invitation-expired-ask = die Einladung ist abgelaufen; bitten Sie um eine neue
registrar-invitation-another-key = die Einladung gilt für einen anderen Schlüssel
registrar-registration-damaged-not = die Registrierung ist beschädigt oder nicht mit dem Schlüssel des neuen Teilnehmers unterschrieben
registrar-registration-does-not = die Registrierung passt nicht zur Einladung
registrar-file-larger-than-mb = die Datei ist größer als { $size } MB
registrar-another-list-being = gerade wird eine andere Liste gelesen; versuchen Sie es gleich noch einmal
registrar-file-did-not = die Datei ist nicht innerhalb von { $seconds } s angekommen
registrar-nobody-invited-correct = niemand wurde eingeladen; korrigieren Sie zuerst die zweifelhaften Zeilen
registrar-space-room-more = { $free ->
    [one] der Bereich hat Platz für { $free } weitere Person, nicht für { $new }; widerrufen Sie nicht benötigte Einladungen, oder fragen Sie den Betreiber
   *[other] der Bereich hat Platz für { $free } weitere Personen, nicht für { $new }; widerrufen Sie nicht benötigte Einladungen, oder fragen Sie den Betreiber
  }
registrar-column = Spalte „{ $heading }“: { $meaning }.
registrar-file = Die Datei ist { $format }.
registrar-problem-in-line = Zeile { $line }: { $reason }
registrar-only-owners-can = nur Inhaber können Stimmgewichte vergeben und Ersatzschlüssel anfordern
registrar-nobody-id-invited = niemand mit dieser Kennung wurde in Ihren Bereich eingeladen
registrar-only-owners-managers = nur Inhaber und Verwalter kümmern sich um Einladungen
registrar-only-operator-invites = nur der Betreiber lädt in den Bereich `default` ein
registrar-only-operator-can = nur der Betreiber kann eine Einladung erstellen oder ersetzen, die eine Rolle vergibt
registrar-person-joined-already = diese Person ist schon beigetreten
registrar-only-whoever-made = nur wer diese Einladung erstellt hat, kann sie erneuern
registrar-invitation-already-been-used = die Einladung wurde schon verwendet
registrar-only-operator-can-revoke = nur der Betreiber kann diesen Link widerrufen
registrar-member-key-keys = { $max ->
    [one] dieses Mitglied hat schon { $max } Schlüssel; bitten Sie den Betreiber, den verlorenen zu widerrufen
   *[other] dieses Mitglied hat schon { $max } Schlüssel; bitten Sie den Betreiber, die verlorenen zu widerrufen
  }
registrar-newer-invitation-replaced = eine neuere Einladung hat diese ersetzt; verwenden Sie den neuesten Link
registrar-invitation-revoked-ask = die Einladung wurde widerrufen; bitten Sie um eine neue
registrar-space-invitation-does = den Bereich der Einladung gibt es nicht mehr
registrar-link-incomplete-changed = der Link ist unvollständig oder wurde verändert: Kopieren Sie den ganzen Link
registrar-link-expired-create = der Link ist abgelaufen; erstellen Sie einen neuen
registrar-link-another-site = der Link gilt für eine andere Website
registrar-key-neither-works = dieser Schlüssel gilt nicht und wartet auch nicht; bitten Sie um einen neuen Link
registrar-key-refused-link = dieser Schlüssel wurde abgelehnt, oder sein Link wurde widerrufen; Sie brauchen einen neuen Link
registrar-you-key-keys = { $max ->
    [one] Sie haben schon { $max } Schlüssel; widerrufen Sie ihn zuerst
   *[other] Sie haben schon { $max } Schlüssel; widerrufen Sie zuerst einen davon
  }
registrar-member-removed = das Mitglied wurde entfernt
registrar-column-name = Name
registrar-column-first-name = Vorname
registrar-column-middle-name = zweiter Vorname
registrar-column-last-name = Nachname
registrar-column-mail = E-Mail-Adresse
registrar-column-id = Kennung
registrar-column-weight = Stimmgewicht
registrar-column-other = nicht verwendet
registrar-list-is-markup = das ist eine Webseite oder XML, keine Tabelle; exportieren Sie die Liste als CSV oder .xlsx
registrar-list-is-json = das ist JSON, keine Tabelle; exportieren Sie die Liste als CSV oder .xlsx
registrar-list-is-vcard = das ist ein Adressbuch (vCard), keine Tabelle; exportieren Sie die Liste als CSV oder .xlsx
registrar-list-names-nobody = die Liste nennt niemanden
registrar-list-more-than = { $max ->
    [one] die Liste hat mehr als { $max } Zeile; teilen Sie sie auf
   *[other] die Liste hat mehr als { $max } Zeilen; teilen Sie sie auf
  }
registrar-line-list-more = { $max ->
    [one] Zeile { $line }: die Liste hat mehr als { $max } Spalte
   *[other] Zeile { $line }: die Liste hat mehr als { $max } Spalten
  }
registrar-line-not-clear = Zeile { $line }: es ist unklar, welche Spalte die Namen enthält; geben Sie ihr die Überschrift „Name“, oder verwenden Sie die zwei Spalten „First name“ und „Last name“
registrar-sheet-no-heading = das Blatt „{ $sheet }“ hat keine Überschrift wie „Name“; fügen Sie eine hinzu, oder schieben Sie das Blatt mit den Mitgliedern nach vorn
registrar-line-two-columns = Zeile { $line }: zwei Spalten haben eine Überschrift wie „{ $heading }“; benennen Sie eine um, oder entfernen Sie eine
registrar-kind-file-cannot = diese Art von Datei kann nicht gelesen werden; speichern Sie die Liste als CSV oder .xlsx
registrar-file-larger-than = die Datei ist größer als { $size } MB; teilen Sie sie auf
registrar-row-longer-than = die Zeile ist länger als { $size } MB; entfernen Sie Spalten
registrar-workbook-too-large = die Arbeitsmappe ist entpackt zu groß; speichern Sie das Blatt als CSV mit höchstens { $size } MB
registrar-workbook-damaged-open = die Arbeitsmappe ist beschädigt; öffnen Sie sie, und speichern Sie sie erneut
registrar-choose-encoding = der Text ist kein gültiges { $encoding }; wählen Sie seine Zeichenkodierung, etwa windows-1252, speichern Sie ihn in Excel als „CSV UTF-8“, oder laden Sie die Arbeitsmappe (.xlsx) selbst hoch
registrar-quotation-mark-missing = ein Anführungszeichen fehlt
registrar-fault-in-line = Zeile { $line }: { $reason }
registrar-name-missing = der Name fehlt
registrar-looks-like-title = „{ $cell }“ sieht aus wie ein Titel, eine Summe oder eine Anmerkung; entfernen Sie die Zeile, oder ergänzen Sie eine E-Mail-Adresse oder Kennung, falls es ein Mitglied ist
registrar-looks-like-title-heading = „{ $cell }“ sieht aus wie ein Titel oder eine Überschrift; entfernen Sie die Zeile, oder geben Sie der Liste die Überschrift „Name“
registrar-not-single-name = „{ $cell }“ ist kein einzelner Name; prüfen Sie, ob die Zeile zu den Überschriften passt
registrar-several-names = „{ $cell }“ scheinen mehrere Personen zu sein; schreiben Sie jede in eine eigene Zeile, oder den Namen ohne Kommas
registrar-not-an-address = „{ $cell }“ ist keine E-Mail-Adresse; korrigieren Sie sie, oder lassen Sie sie weg
registrar-name-damaged-letters = der Name „{ $name }“ enthält beschädigte Buchstaben; korrigieren Sie ihn, oder speichern Sie die Liste als .xlsx
registrar-name-longer-than = { $max ->
    [one] der Name ist länger als { $max } Zeichen
   *[other] der Name ist länger als { $max } Zeichen
  }
registrar-cell-too-long = eine Zelle ist zu lang für einen Namen, eine E-Mail-Adresse, eine Kennung oder ein Stimmgewicht
registrar-row-more-cells = die Zeile hat mehr Zellen, als es Überschriften gibt; setzen Sie Text, der das Trennzeichen enthält, in Anführungszeichen
registrar-mail-address-wrong = die E-Mail-Adresse steht in der falschen Spalte; prüfen Sie, ob die Zeile zu den Überschriften passt
registrar-row-above-headings = die Zeile steht über den Überschriften; verschieben Sie sie darunter, oder entfernen Sie sie
registrar-not-valid-id = „{ $cell }“ ist keine gültige Kennung; verwenden Sie Buchstaben von A bis Z, Ziffern, Punkte und Bindestriche, oder lassen Sie die Zelle leer
registrar-weight-not-whole = das Stimmgewicht „{ $cell }“ ist keine ganze Zahl von 1 bis { $max } ohne Punkt und Komma
registrar-only-owner-can = nur ein Inhaber kann jemandem ein anderes Stimmgewicht als 1 geben
registrar-line-same-id = Zeile { $line } hat dieselbe Kennung
registrar-line-seems-same = Zeile { $line } scheint dieselbe Person zu sein; sind es zwei, ergänzen Sie einen Namen so, dass man sie unterscheiden kann
registrar-id-belongs-correct = die Kennung gehört zu „{ $name }“; korrigieren Sie die Kennung oder den Namen
registrar-may-who-invited = das könnte „{ $name }“ sein, schon früher eingeladen; wenn ja, entfernen Sie die Zeile oder tragen Sie { $id } in eine Spalte „id“ ein; wenn nicht, führen Sie beide Personen mit unterscheidbaren Namen auf
registrar-list-does-not = Die Liste ändert die Stimmgewichte bereits beigetretener Personen nicht.
registrar-new-people-get = Neue Personen erhalten automatisch erzeugte Kennungen, nicht die aus der Liste.
registrar-check-line-name = Prüfen Sie, ob in Zeile { $line } der Name „{ $name }“ steht.
registrar-list-no-headings = Die Liste hat keine Überschriften, daher wird ihre erste Zeile als Person gelesen.
registrar-two-rows-read-headings = Zwei Zeilen wurden als Überschriften gelesen: { $lines }.
registrar-titles-repeated-headings-skipped = Titel und wiederholte Überschriften wurden übersprungen: { $lines }.
registrar-first-last-name-missing = Der Vor- oder Nachname fehlt: { $lines }.
registrar-mail-address-missing = Die E-Mail-Adresse fehlt oder ist ungültig: { $lines }.
registrar-weight-missing-taken = Das Stimmgewicht fehlt und wird auf 1 gesetzt: { $lines }.
registrar-rows-same-name = Zeilen mit demselben Namen gelten als verschiedene Personen: { $lines }.
registrar-everybody-gets-one = Alle erhalten eine Stimme. Um die Stimmen nach „{ $heading }“ zu gewichten, benennen Sie diese Spalte in „Weight“ um.
registrar-addresses-under-not = Die Adressen unter „{ $heading }“ werden nicht verwendet. Wenn es die der Mitglieder selbst sind, benennen Sie diese Spalte in „Email“ um.
registrar-sheet-name = „{ $name }“
registrar-only-sheet-read-not = Nur das Blatt „{ $name }“ wurde gelesen, nicht { $later }.
registrar-workbook-hidden-filtered = Die Arbeitsmappe hat ausgeblendete oder gefilterte Zeilen. Sie werden wie alle anderen gelesen.
registrar-format-workbook = eine Excel-Arbeitsmappe, Blatt „{ $name }“
registrar-format-names = eine Liste mit einem Namen pro Zeile, in { $encoding }
registrar-format-commas = eine Tabelle mit Kommas, in { $encoding }
registrar-format-semicolons = eine Tabelle mit Semikolons, in { $encoding }
registrar-format-tabs = eine Tabelle mit Tabulatoren, in { $encoding }
registrar-format-other = eine Tabelle mit { $sign } zwischen den Zellen, in { $encoding }
registrar-more-lines = { $count } weitere
registrar-lines = { $count ->
    [one] Zeile { $lines }
   *[other] Zeilen { $lines }
  }
registrar-login-took-too = diese Anmeldung hat zu lange gedauert, ist schon abgeschlossen oder wurde in einem anderen Browser begonnen
registrar-too-many-people = gerade melden sich zu viele Personen an; versuchen Sie es in einigen Minuten erneut
registrar-login-provider-cannot-used = der Anmeldedienst kann nicht genutzt werden: { $reason }
registrar-login-provider-says = der Anmeldedienst meldet: { $reason }
registrar-person-without-name = eine Person ohne Namen
registrar-not-admitted-address = Sie sind als { $account } angemeldet, aber der Beitritt ist nur für { $who } möglich, mit bestätigter E-Mail-Adresse
registrar-not-admitted-organisation = Sie sind als { $account } angemeldet, aber nur Personen einer anderen Organisation dürfen beitreten
registrar-not-admitted-group = Sie sind als { $account } angemeldet, aber nur Mitglieder von { $groups } dürfen beitreten
registrar-log-in = Anmelden
registrar-title = Teilnehmen
registrar-back-start = Zurück zum Anfang
registrar-there-no-such-page = Diese Seite gibt es nicht.
registrar-log-another-account = Mit anderem Konto anmelden
registrar-address-gets-no = Diese Adresse erhält keine weitere Einladung und keine Bitte um Bestätigung, außer Sie erlauben das.
registrar-allow-mail-again = E-Mails wieder erlauben
registrar-you-will-get = Sie erhalten dann keine E-Mails mehr zu Abstimmungen und keine Warnung, wenn jemand in Ihrem Namen einen Schlüssel anfordert. Abstimmen können Sie weiterhin.
registrar-unsubscribe = Abbestellen
registrar-stop-these-mails = Diese E-Mails abbestellen?
registrar-form-too-large = das Formular ist zu groß oder nicht rechtzeitig angekommen
registrar-you-unsubscribed = Sie haben die E-Mails abbestellt
registrar-get-mail-about = Um E-Mails zu Abstimmungen zu erhalten, <a>geben Sie Ihre Adresse erneut ein</a>.
registrar-mail-allowed-again = E-Mails sind wieder erlaubt
registrar-invitation-already-been = die Einladung wurde schon verwendet; bitten Sie um eine neue, oder melden Sie sich erneut an
registrar-take-part-log = Melden Sie sich an, um teilzunehmen:
registrar-if-you-invitation = Wenn Sie eine Einladung haben, öffnen Sie deren Link. Um einen Betreiber um eine zu bitten, führen Sie dies auf dem Rechner aus, auf dem Sie Ihren Schlüssel speichern möchten:
registrar-registrar-no-login = Diese Registrierungsstelle hat keine Anmeldung. Bitten Sie einen Betreiber um eine Einladung.
registrar-you-took-part = Sie haben als { $id } teilgenommen und wurden entfernt. Nur ein Betreiber kann Sie wieder einladen.
registrar-you-invited = Sie sind eingeladen, { $name }.
registrar-you-take-part = Sie nehmen schon als { $id } teil. Sie können einen Schlüssel für ein weiteres Gerät oder als Ersatz für einen verlorenen hinzufügen. Widerrufen Sie einen verlorenen Schlüssel auf der Seite „Ihre Schlüssel“.
registrar-join-browser = In diesem Browser beitreten
registrar-run-within-hour = Oder führen Sie dies innerhalb einer Stunde auf dem Rechner aus, auf dem Sie den Schlüssel speichern möchten:
registrar-there-no-request = es gibt keine Beitrittsanfrage mit diesem Schlüssel
registrar-other-people-being = gerade werden andere Personen in Ihren Bereich eingeladen; versuchen Sie es gleich noch einmal
registrar-mail-not-turned = E-Mails sind für Ihre Gruppe nicht eingeschaltet
registrar-you-can-enter = { $max ->
    [one] Sie können höchstens { $max } Adresse pro Tag eingeben; versuchen Sie es morgen erneut
   *[other] Sie können höchstens { $max } Adressen pro Tag eingeben; versuchen Sie es morgen erneut
  }
registrar-your-group-sent = Ihre Gruppe hat heute schon so viele E-Mails verschickt, wie sie darf; versuchen Sie es morgen erneut
registrar-open-link-browser = öffnen Sie diesen Link in dem Browser, in dem Sie beigetreten sind
registrar-request-sent-before = diese Anfrage wurde schon einmal gesendet
registrar-you-sent-too = Sie haben zu viele Anfragen gesendet; versuchen Sie es in einigen Minuten erneut
registrar-requests-signature-invalid = die Unterschrift der Anfrage ist ungültig
registrar-request-expired-check = die Anfrage ist abgelaufen; prüfen Sie Datum und Uhrzeit Ihres Geräts
registrar-request-another-cluster = die Anfrage gilt für einen anderen Cluster
registrar-request-signed-but = die Anfrage wurde für { $signed } unterschrieben, aber dies ist { $url }
registrar-key-signed-revoked = der Schlüssel, mit dem dies unterschrieben ist, wurde widerrufen
registrar-not-mail-address = das ist keine E-Mail-Adresse; schreiben Sie sie wie anna@example.org, in lateinischen Buchstaben ohne Umlaute und Akzente

## report

report-report = Bericht: { $title }
report-report-effect = Bericht über die Wirkung von
report-expected = Das wurde erwartet:
report-you-cannot-report = Sie können darüber jetzt nicht berichten. Der Antragsteller kann einmal berichten, sobald der Beschluss endgültig ist.
report-carried-out = Wurde der Beschluss umgesetzt?
report-you-can-report = Sie können berichten, sobald der Beschluss umgesetzt ist. Ist er es noch nicht, kommen Sie später wieder.
report-it-was-carried-out = Er wurde umgesetzt
report-did-intended-effect = Hatte er die beabsichtigte Wirkung?
report-yes = Ja
report-no = Nein
report-what-happened = Was ist geschehen?
report-everybody-who-can = Alle, die den Beschluss sehen, können das lesen, auch neben ähnlichen Anträgen. Sie können es später nicht ändern.
report-button = Berichten

## result

result-signed-two-ballots = hat unter derselben Nummer zwei verschiedene Stimmzettel unterschrieben
result-completely-sure-but = ist völlig sicher, gibt aber kaum eine Begründung
result-gives-hardly-any-reason = gibt kaum eine Begründung
result-reputation-below-policys-threshold = hat weniger Ansehen, als die Regeln verlangen
result-analyser-finds-ballot-suspicious = ein Prüfprogramm hält den Stimmzettel für verdächtig
result-there-evidence-against-ballot = es gibt Belege gegen den Stimmzettel
share-half = die Hälfte
share-two-thirds = zwei Drittel
share-three-quarters = drei Viertel
share-four-fifths = vier Fünftel
share-more-than = mehr als { $share }
language-percent = { $number } %
result-everybody-who-may = alle Stimmberechtigten müssen dafür stimmen
result-approved-approvals-needed = Zustimmungen: { $approved }; nötig: { $needed }
result-needed = nötig sind { $share }
result-present-voted = { $favour } von { $all } Anwesenden dafür; { $needed }
result-votes-needed = { $votes ->
    [one] nötig ist { $votes }
   *[other] nötig sind { $votes }
  }
result-approved-by-arbiter = Die Abstimmung ergab keine Entscheidung, und die Schiedsstelle hat den Antrag angenommen.
result-is-needed-share = es braucht { $share }
result-nobody-voted-against = niemand hat dafür oder dagegen gestimmt; { $needed }
result-voted-abstentions-left-out = { $favour } von { $all } dafür (ohne Enthaltungen); { $needed }
result-voted = { $favour } von { $all } dafür; { $needed }
result-votes-voting-power = die Stimmen dafür haben { $share } des Stimmgewichts (ohne Enthaltungen); { $needed }
result-the-votes-for-it-have-of-the = die Stimmen dafür haben { $share } des Stimmgewichts; { $needed }
result-turnout-even-all = bei dieser Beteiligung reichen selbst alle Stimmen nicht
result-turnout-more-than-needed = bei dieser Beteiligung braucht es mehr als { $share }
result-turnout-needed = bei dieser Beteiligung braucht es { $share }
result-of-voted-voted-electors = { $voted ->
    [one] { $voted } von { $electors } hat abgestimmt.
   *[other] { $voted } von { $electors } haben abgestimmt.
  }
result-voted-proxy = { $voted } von { $electors } haben abgestimmt ({ $proxies } per Vollmacht).
result-voted-through-delegate = { $voted } von { $electors } haben abgestimmt ({ $delegated } durch eine Vertretung).
result-quorum-not-reached = Das Quorum von { $needed } ist nicht erreicht.
result-quorum-not-reached-because = Das Quorum von { $needed } ist nicht erreicht, weil Enthaltungen nicht zählen.
result-meeting-had-quorum = Die Versammlung war beschlussfähig.
result-quorum-reached-only = { $abstained ->
    [one] Das Quorum von { $needed } ist nur dank { $abstained } Enthaltung erreicht.
   *[other] Das Quorum von { $needed } ist nur dank der { $abstained } Enthaltungen erreicht.
  }
result-quorum-reached = Das Quorum von { $needed } ist erreicht.
result-removed-suspended-before = { $departed ->
    [one] { $departed } von { $electors } wurde vor der Stimmabgabe entfernt oder gesperrt. Das senkt das Quorum nicht.
   *[other] { $departed } von { $electors } wurden vor der Stimmabgabe entfernt oder gesperrt. Das senkt das Quorum nicht.
  }
result-unable-vote-which = { $departed ->
    [one] { $departed } von { $electors } konnte nicht abstimmen. Das senkt das Quorum nicht.
   *[other] { $departed } von { $electors } konnten nicht abstimmen. Das senkt das Quorum nicht.
  }
result-voting-did-not = Die Abstimmung hat nicht auf die gewartet, die die Rolle „Leser“ erhalten haben: { $readers }.
result-quorum-stays = das Quorum bleibt bei { $needed } von { $electors }
result-all-must-vote = alle { $electors } müssen abstimmen, daher kann das Quorum nicht mehr erreicht werden
result-hidden-until-voting-ended = bis zum Ende der Abstimmung verborgen
result-hidden-good-because = für immer verborgen, weil die Abstimmung annulliert wurde
result-hidden-until-result = verborgen, bis das Ergebnis beglaubigt ist und keine weitere Runde folgt
result-round-earlier-ballots = dies ist Runde { $round }, daher zählen frühere Stimmzettel nicht und alle stimmen erneut ab
result-vote-cancelled-count = Die Abstimmung wurde annulliert, daher entscheidet diese Auszählung nichts.
result-too-few-supporters = Es gibt zu wenige Unterstützende: { $supporters } von { $needed } nötigen.
result-supporters-outnumbered = Der Antrag scheitert, weil ihn weniger Personen unterstützen ({ $supporters }) als ablehnen ({ $opponents }).
result-supporters-tied = Der Antrag scheitert, weil ihn ebenso viele Personen ablehnen wie unterstützen ({ $supporters }).
result-target-overruled = Mehr als die Hälfte aller Stimmberechtigten ist dafür. Deshalb zählt die Stimme des betroffenen Mitglieds nicht.
result-count-lacks-supporters = Zu wenige unterstützen eine Option, daher entscheidet diese Auszählung nichts.
result-too-few-voted = Zu wenige haben abgestimmt, daher entscheidet diese Auszählung nichts.
result-vote-halted-count = Die Abstimmung wurde angehalten, daher entscheidet diese Auszählung nichts.
result-answers = Die Antworten sind { $hidden }.
result-not-decrypted-too = Nicht entschlüsselt, da zu wenige abgestimmt haben.
result-ballots-key-somebody = Stimmzettel mit einem Schlüssel, den jemand anderes während der Abstimmung für die abstimmende Person hinzugefügt hat: { $ballots }, davon als Ersatz für einen früheren Stimmzettel: { $replacing }.
result-abstained = { $members ->
    [one] { $members } Enthaltung
   *[other] { $members } Enthaltungen
  }
result-for = { $members } dafür
result-against = { $members } dagegen
result-for-members-option = { $members } für { $option }
result-member-members = { $members ->
    [one] von { $members } Mitglied
   *[other] von { $members } Mitgliedern
  }
result-answer-hidden = Die Antwort ist verborgen.
result-propose-run-off = Stichwahl beantragen
result-save-count-spreadsheet = Auszählung als Tabelle speichern
result-closed = Beendet am { $at }.
result-why = Begründung
result-your-vote = Ihre Stimme
result-voted-you = { $delegate } hat in Ihrem Namen abgestimmt: { $answer }
result-is-final = Dieses Ergebnis ist endgültig.
result-not-final-until = Dieses Ergebnis ist frühestens am { $until } endgültig.
result-not-final-yet = Dieses Ergebnis ist noch nicht endgültig.
result-print-result = Ergebnis drucken

## rules

rules-decided-method = Entschieden wird nach dem Verfahren { $method }.
rules-one-person-people-approve = { $needed ->
    [one] Eine Person muss zustimmen.
   *[other] { $needed } Personen müssen zustimmen.
  }
rules-each-voter-can = Jede Person kann höchstens { $limit } wählen.
rules-if-money-left = Bleibt Geld übrig, werden alle Anteile erhöht, bis nichts mehr ins Budget passt.
rules-least-person-people = { $quorum ->
    [one] Mindestens { $quorum } Person muss abstimmen.
   *[other] Mindestens { $quorum } Personen müssen abstimmen.
  }
rules-most-trusted-members = Auch die Mehrheit der als vertrauenswürdig geltenden Mitglieder muss dafür sein.
rules-if-there-no = { $rounds ->
    [one] Kommt kein Beschluss zustande, stimmen alle erneut ab, in bis zu { $rounds } Runde.
   *[other] Kommt kein Beschluss zustande, stimmen alle erneut ab, in bis zu { $rounds } Runden.
  }
rules-passes-if-votes-against = Der Antrag ist angenommen, wenn er { $share } der Stimmen erhält. Gezählt werden nur die Stimmen dafür und dagegen.
rules-passes-if-all-votes = Der Antrag ist angenommen, wenn er { $share } aller Stimmen erhält. Enthaltungen zählen dabei mit.
rules-passes-if-present = Der Antrag ist angenommen, wenn er { $share } der Stimmen aller Anwesenden und Vertretenen erhält.
rules-who-is-present = Dazu zählen alle, die zu Beginn der Abstimmung da waren, auch wenn sie sich enthalten oder nicht abstimmen, und alle anderen, die abstimmen.
rules-lead-needed = Außerdem braucht er mehr Stimmen dafür als dagegen.
rules-lead-enough = Mehr Stimmen dafür als dagegen genügen ebenfalls.
rules-lead-enough-from-round = Ab Runde { $round } genügen auch mehr Stimmen dafür als dagegen.
rules-power-by-record = Wer öfter richtig lag, dessen Stimme zählt mehr.
rules-quorum-without-abstentions = Enthaltungen zählen für dieses Quorum nicht.
rules-short-unless-settled = Die Abstimmung ist kurz. Deshalb braucht es auch { $supporters } Unterstützende, außer wenn die fehlenden Stimmen das Ergebnis nicht ändern könnten.
rules-short-unless-everybody = Die Abstimmung ist kurz. Deshalb braucht es auch { $supporters } Unterstützende, außer wenn alle abstimmen.
rules-supporters-vote-themselves = Als Unterstützende zählen nur Personen, die selbst abstimmen.
rules-opponents-outnumber = Mit weniger als { $supporters } Unterstützenden scheitert der Antrag, wenn mehr Personen dagegen als dafür sind.
rules-supporters-need-lead = Mit weniger als { $supporters } Unterstützenden scheitert der Antrag, außer wenn mehr Personen dafür als dagegen sind.
rules-delegators-left-out = Einige Delegationen zählen hier nicht. Stimmen nicht alle diese Mitglieder selbst ab, braucht es { $supporters } Unterstützende, und mehr Unterstützende, als solche Mitglieder fehlen.
rules-target-overruled = Stimmen { $supporters } Personen selbst dafür, kann das betroffene Mitglied den Antrag nicht verhindern.
rules-abstainers-outnumber = Wer eine Option wählt, zählt zu den Unterstützenden. Mit weniger als { $supporters } Unterstützenden gewinnt keine Option, wenn sich mehr Personen enthalten, als eine Option wählen.
rules-passes-only-if = Der Antrag ist nur angenommen, wenn alle Stimmberechtigten dafür sind.
rules-surer-you-more = Je sicherer Sie sind, desto mehr zählt Ihre Stimme.
rules-you-share-your = Sie verteilen Ihre Punkte auf die Optionen. Viermal so viele Punkte zählen doppelt so viel. Die Option mit der größten Unterstützung gewinnt.
rules-you-spend-credits = Sie setzen Punkte auf eine Seite. Viermal so viele Punkte zählen doppelt so viel.
rules-option-most-votes-wins = Die Option mit den meisten Stimmen gewinnt.
rules-option-most-voters = Die Option, der die meisten Abstimmenden zustimmen, gewinnt.
rules-option-wins-more = Eine Option gewinnt mit mehr als der Hälfte der Stimmen. Bis eine das erreicht, scheidet jeweils die schwächste aus, und ihre Stimmen gehen an die nächste Präferenz auf jedem Stimmzettel.
rules-option-most-voters-prefer = Es gewinnt die Option, die jeder anderen von einer Mehrheit der Abstimmenden vorgezogen wird.
rules-every-voter-equal = Alle Abstimmenden haben den gleichen Anteil am Budget von { $budget }. Eine Option wird finanziert, wenn die, die ihr zustimmen, sie aus ihren Anteilen bezahlen können.
rules-there-one-seat = { $seats ->
    [one] Es gibt einen Sitz. Eine Option ist gewählt, wenn sie genug Stimmen für den Sitz hat. Stimmen, die sie nicht braucht, und die der schwächsten Option gehen an die nächste Präferenz auf jedem Stimmzettel.
   *[other] Es gibt { $seats } Sitze. Eine Option ist gewählt, wenn sie genug Stimmen für einen Sitz hat. Stimmen, die sie nicht braucht, und die der schwächsten Option gehen an die nächste Präferenz auf jedem Stimmzettel.
  }
rules-options-put-order = Die Rangfolge ergibt sich aus dem Vergleich jeder Option mit jeder anderen. Die ersten { $seats } sind gewählt.
rules-you-share-your-credits = Sie verteilen Ihre Punkte auf die Optionen. Viermal so viele Punkte zählen doppelt so viel. Die { $seats } Optionen mit der größten Unterstützung sind gewählt.
rules-options-most-votes-elected = Die { $seats } Optionen mit den meisten Stimmen sind gewählt.
share-at-least = mindestens { $share }
rules-win-option-needs = Um zu gewinnen, braucht eine Option mehr als die Hälfte der Stimmzettel, Enthaltungen nicht mitgezählt.
rules-win-option-needs-more = Um zu gewinnen, braucht eine Option die Stimmen von mehr als der Hälfte aller Anwesenden und Vertretenen.
rules-if-option-none = Gewinnt die Option „Keine davon“, bleibt der Sitz unbesetzt.

## safe

safe-label-removes-module = entfernt Modul
safe-label-does = bewirkt
safe-only-nonce = nichts, außer die Nonce zu verbrauchen
safe-nonce-replaces = { $nonce }, anstelle einer früheren Anfrage
safe-signed-by-owners = { $owners ->
    [one] { $need } von { $owners } Inhaber, laut der anfragenden Person
   *[other] { $need } von { $owners } Inhabern, laut der anfragenden Person
  }
safe-label-nonce = Nonce
safe-label-signed-by = unterschrieben von
safe-label-removes-owner = entfernt Inhaber
safe-label-adds-owner = fügt Inhaber hinzu
safe-label-threshold = Schwelle
safe-owners-afterwards = { $threshold ->
    [one] danach muss { $threshold } Inhaber unterschreiben
   *[other] danach müssen { $threshold } Inhaber unterschreiben
  }
safe-amount = { $amount } ETH (oder in der eigenen Währung der Blockchain)
safe-label-calls = ruft die Adresse auf
safe-label-pays = zahlt
safe-label-pays-to = an
safe-second-executes = als zweiten Safe, um eine Transaktion auszuführen
safe-label-second-pays = diese zahlt
safe-label-second-pays-to = und zwar an
safe-second-changes = mit Daten, die die Inhaber oder Module des zweiten Safes ändern können
safe-label-second-calls = und ruft diese Adresse auf
safe-label-data = Daten
safe-lost-at-zero = was an die Nulladresse gesendet wird, ist für immer verloren
safe-lost-at-contract = Token, die an ihren eigenen Vertrag gesendet werden, sind meist für immer verloren
safe-token-sends = als Token, um { $number } seiner kleinsten Einheiten an { $to } zu senden
safe-token-sends-unlimited = als Token, um unbegrenzt viele seiner kleinsten Einheiten an { $to } zu senden
safe-token-allows = als Token, damit { $to } jederzeit { $number } seiner kleinsten Einheiten entnehmen darf; oder als NFT-Sammlung, damit diese Adresse das NFT mit der Nummer { $number } entnehmen darf
safe-token-allows-unlimited = als Token, damit { $to } jederzeit unbegrenzt viele seiner kleinsten Einheiten entnehmen darf; oder als NFT-Sammlung, damit diese Adresse das NFT mit der Nummer am Ende der Daten entnehmen darf
safe-second-approves = als zweiten Safe, um eine Transaktion freizugeben, die sein gesamtes Geld bewegen kann; die Anfrage zeigt nur den Hashwert
safe-unknown-data = mit Daten, die Aegis nicht erklären kann und die jedes Token des Safes bewegen können
safe-on-chain = { $address } auf der Blockchain { $chain }

## script

script-browser = Browser
script-device-name = { $browser } auf { $system }
script-did-not-work = Das hat nicht funktioniert: { $reason }.
script-cannot-copy = dieser Browser erlaubt Seiten das Kopieren nicht; markieren Sie den Text, und kopieren Sie ihn selbst
script-last-call = { $seconds ->
    [one] Letzter Aufruf: noch { $seconds } Sekunde.
   *[other] Letzter Aufruf: noch { $seconds } Sekunden.
  }
script-no-key = dieser Browser hat keinen Schlüssel von Ihnen, oder jemand anderes nutzt ihn gerade
script-about-quote = Zu „{ $quote }“
script-names-and-list = geben Sie Namen ein oder wählen Sie eine Liste, aber nicht beides
script-no-names = geben Sie einen Namen ein, oder wählen Sie eine Liste
script-list-too-large = die Liste ist größer als 20 MB
script-used-code = Wiederherstellungscode, verwendet in { $name }
script-unnamed-device = Gerät ohne Namen
script-google-app = der Google-App
script-another-app = einer anderen App
script-no-registrar = die Registrierungsstelle antwortet nicht; versuchen Sie es gleich noch einmal
script-open-until = Die Abstimmung läuft bis { $time }.

## search

search-search-decisions-reasons = Beschlüsse und Begründungen durchsuchen
search-search = Suchen
search-nothing-found-far = Bisher wurde nichts gefunden.
search-nothing-found = Es wurde nichts gefunden.
search-member = Mitglied
search-reason = Begründung von { $voter }
search-search-older-ones = Ältere durchsuchen
search-download-spreadsheet-program = Als Tabelle herunterladen

## secret

secret-closed-waits-decrypt = beendet, wartet auf die Entschlüsselung durch { $seats }
secret-closed-waits-new = beendet, wartet auf einen neuen Schlüssel für den Neubeginn
secret-cluster-restored-from-backup = der Cluster wurde aus einer Sicherung wiederhergestellt
secret-appeal-upheld = einem Einspruch wurde stattgegeben
secret-count-left-out = die Auszählung hat Stimmzettel ausgelassen, oder die Abstimmung war zu kurz
secret-administrator-restarted-vote = ein Administrator hat die Abstimmung neu gestartet oder das Komitee ersetzt
secret-vote-repeated = die Abstimmung wird wiederholt
secret-earlier-ballots-do = { $why }, daher zählen frühere Stimmzettel nicht und alle stimmen erneut ab
secret-delegation-does-delegations = { $count ->
    [one] { $count } Stimmübertragung zählt nicht, da die Abstimmung geheim ist
   *[other] { $count } Stimmübertragungen zählen nicht, da die Abstimmung geheim ist
  }

## series

series-vote = Abstimmung { $place } von { $times }
series-vote-place = Abstimmung { $place }
series-since = seit { $first }
series-follows-cancelling-ends-series = es folgt { $next }; wird jene Abstimmung annulliert, endet die Serie
series-no-other-vote-follows = es folgt keine weitere Abstimmung: { $reason }
series-last-one = es ist die letzte
series-cancelling-ends-series = wird sie annulliert, endet die Serie
series-no-other-vote-planned = es ist keine weitere Abstimmung geplant
series-place-and-next = { $place }; { $next }
series-yearly = jährlich
series-every-minute-every-minutes = { $count ->
    [one] jede Minute
   *[other] alle { $count } Minuten
  }
series-hourly-every-hours = { $count ->
    [one] stündlich
   *[other] alle { $count } Stunden
  }
series-daily-every-days = { $count ->
    [one] täglich
   *[other] alle { $count } Tage
  }
series-weekly-every-weeks = { $count ->
    [one] wöchentlich
   *[other] alle { $count } Wochen
  }
series-monthly-every-months = { $count ->
    [one] monatlich
   *[other] alle { $count } Monate
  }
series-time = in der Zeitzone { $zone }
series-until = bis { $until }

## setting

setting-against = Dafür oder dagegen
setting-choose-one-option = Eine Option wählen
setting-choose-several-options = Mehrere Optionen wählen
setting-rank-options = Optionen in eine Rangfolge bringen
setting-share-credits-between-options = Punkte auf Optionen verteilen
setting-share-budget-between-options = Ein Budget auf Optionen verteilen
setting-usual-rule = Die übliche Regel
setting-simple-majority = Einfache Mehrheit
setting-least-two-thirds = Mindestens zwei Drittel
setting-everybody-must-agree = Alle müssen zustimmen
setting-surer-votes-count-more = Wer sicherer ist, zählt mehr
setting-voters-spend-credits = Abstimmende setzen Punkte ein
setting-weakest-drops-out-turn = Die schwächste scheidet jeweils aus
setting-winner-beats-each = Wer alle anderen schlägt, gewinnt
setting-most-votes-win = Die meisten Stimmen gewinnen
setting-most-approvals-win = Die größte Zustimmung gewinnt
setting-each-voter-equal-share = Alle Abstimmenden haben gleiche Anteile
setting-tie-decides-nothing = Gleichstand entscheidet nichts
setting-one-listed-first-wins = Die zuerst genannte gewinnt
setting-ordinary = Normal
setting-significant = Wichtig
setting-critical = Kritisch
setting-visible-once = Sofort sichtbar
setting-hidden-until-voting-ends = Bis zum Ende verborgen
setting-secret = Geheim
setting-more-than-half-votes = Mehr als die Hälfte der Stimmen
setting-majority-all-who-present = Die Mehrheit aller Anwesenden
setting-once = Sofort
setting-time-i-choose = Zu einem Zeitpunkt meiner Wahl
setting-when-i-open = Wenn ich sie eröffne
setting-unit-months = Monate
setting-unit-weeks = Wochen
setting-unit-days = Tage
setting-unit-hours = Stunden
setting-unit-minutes = Minuten
setting-until-time-i-choose = Bis zu einem Zeitpunkt meiner Wahl
time-months = { $count ->
    [one] { $count } Monat
   *[other] { $count } Monate
  }
time-weeks = { $count ->
    [one] { $count } Woche
   *[other] { $count } Wochen
  }
setting-written-draft = Entstanden im Entwurf
setting-written = Geschrieben von
setting-amount = Betrag
setting-who-decides = Wer entscheidet
setting-groups-decide = Gruppen, die entscheiden
setting-only-people = Nur Personen
setting-everybody = Alle
setting-everybody-in-space = Alle in { $space }
setting-voting-opens = Beginn der Abstimmung
setting-follows-clocks = Zeitzone
setting-amendment = Änderungsantrag zu
setting-meeting-chair = In der Versammlung, durch deren Leitung
setting-voting-ends-latest = Spätestes Ende der Abstimmung
setting-voting-lasts = Dauer der Abstimmung
setting-voting-ends = Ende der Abstimmung
setting-repeats-after = Abstand der Wiederholung
setting-votes-all = Abstimmungen insgesamt
setting-votes-stop = Ende der Serie
setting-answers = Die Antworten sind
setting-importance = Wichtigkeit
setting-counting = Auszählung
setting-threshold = Schwelle
setting-side-needs = Eine Seite braucht
setting-must-vote-least = Mindestbeteiligung
setting-missing-vote-counts-against = Gewicht einer fehlenden Stimme als Gegenstimme
setting-approved-after-passing = Angenommen, wenn die nötige Mehrheit so lange besteht
setting-rounds-most = Höchstzahl der Runden
setting-expected-effect = Erwartete Wirkung
setting-report-after = Frist für den Bericht
setting-if-options-tied = Bei Gleichstand
setting-win-needs = Zum Gewinnen nötig
setting-if-none-these-wins = Wenn „Keine davon“ gewinnt
setting-seat-stays-empty = Der Sitz bleibt unbesetzt
setting-seats = Sitze
setting-choices-most = Höchstens wählbar
setting-money-left = Übriges Geld
setting-spent-raising-shares = Wird durch höhere Anteile ausgegeben

## share

share-tell-others = Den anderen Bescheid geben
share-please-vote = Bitte stimmen Sie bis { $until } ab:

## signer

signer-gets-definition = der Signierdienst { $signer } erhält diese Definition
signer-ends = der Signierdienst { $signer } wird beendet
signer-label-warning = Warnung
signer-key-lost = sein Schlüssel geht für immer verloren, ebenso alles Geld, auf das nur dieser Signierdienst zugreifen kann
signer-people-by-approval = { $people ->
    [one] { $need } von { $people } Person, per Freigabe
   *[other] { $need } von { $people } Personen, per Freigabe
  }
signer-people-by-decision = { $people ->
    [one] { $need } von { $people } Person, per Beschluss der Kategorie „{ $category }“
   *[other] { $need } von { $people } Personen, per Beschluss der Kategorie „{ $category }“
  }
signer-label-people = Personen
signer-value-removed = entfällt; bisher { $was }
signer-label-people-were = bisherige Personen
signer-value-changed = { $value }; bisher { $was }
signer-value-added = { $value }; bisher nicht festgelegt
signer-label-valid-for = Gültigkeit
signer-at-most = höchstens { $period }
signer-label-signs = unterschreibt
signer-label-audience = Empfänger
signer-kind-receipts = Belege (JWT)
signer-label-forwarding = Weiterleitung
signer-forwarding-ports = von Ports, wenn eine Anfrage sie verlangt
signer-kind-ssh = SSH-Zertifikate
signer-label-logins = Benutzernamen
signer-kind-files = Dateien
signer-label-namespace = Namensraum
signer-kind-ballots = die Beschlüsse seiner Personen, als Stimmzettel in einem übergeordneten Gremium
signer-label-parent = übergeordneter Cluster
signer-label-relay = Relay
signer-label-votes = Abstimmungen
signer-votes-secret = geheim
signer-votes-open = offen
signer-no-safe-yet = noch keiner
signer-kind-safe = Transaktionen eines Safes
signer-label-needs = braucht
signer-label-requests = Anfragen
signer-requests-signed = müssen von der anfragenden Person unterschrieben sein
signer-label-group = Gruppe
signer-later-members = { $group }; spätere Mitglieder zählen erst, wenn diese Personen ihnen zugestimmt haben
signer-after-final = { $period }, nachdem der Beschluss endgültig ist
signer-signs-receipt = der Signierdienst { $signer } unterschreibt einen Beleg (JWT) für diese Aktion
signer-label-action = Aktion
signer-signs-ssh = der Signierdienst { $signer } unterschreibt ein SSH-Zertifikat
signer-label-logs-in-as = meldet sich an als
signer-label-on-servers = auf
signer-every-server = jedem Server, der diesem Signierdienst vertraut
signer-label-with-key = mit dem Schlüssel
signer-label-permits = erlaubt
signer-permits-forwarding = jeden Befehl, ein Terminal und die Portweiterleitung zu jedem Rechner, den der Server erreicht
signer-permits-no-forwarding = jeden Befehl und ein Terminal, aber keine Weiterleitung
signer-signs-file = der Signierdienst { $signer } unterschreibt die Datei mit dieser Prüfsumme
signer-label-file-name = Name (nicht unterschrieben)
signer-signs-transaction = der Signierdienst { $signer } unterschreibt eine Transaktion seines Safes
signer-signs-registration = der Signierdienst { $signer } unterschreibt seine Registrierung im übergeordneten Gremium
signer-label-as-agent = als Teilnehmer
signer-label-type = Art
signer-label-weight = Stimmgewicht
signer-label-compared-with = verglichen mit
signer-present-definition = der jetzigen Definition, wie der Knoten sie meldet

## signing

signing-not-accepted = Das wurde nicht akzeptiert.
signing-this-was-not-accepted-refusal = Das wurde nicht akzeptiert: { $refusal }.
signing-browser-no-key-yours = Dieser Browser hat keinen Schlüssel von Ihnen.
signing-browser-could-not = Dieser Browser konnte nicht unterschreiben. Laden Sie die Seite neu, oder nutzen Sie einen anderen Browser.
signing-sending = Wird gesendet …
signing-has-changed = Das hat sich geändert, während die Seite offen war. <a>Prüfen Sie es erneut.</a>
signing-page-does-not = Diese Seite zeigt nicht, was Sie unterschreiben würden. Daher wurde nichts unterschrieben. Laden Sie die Seite neu. Erscheint diese Meldung wieder, informieren Sie den Betreiber von { $cluster }.
signing-browser-no-key = Dieser Browser hat keinen Schlüssel von Ihnen, oder jemand anderes nutzt jetzt diesen Browser. Es wurde nichts unterschrieben. Sehen Sie unter <a>Ihre Schlüssel</a> nach.
signing-keep-page-open = Lassen Sie diese Seite offen: Es wird gesendet, sobald ein Knoten antwortet.
signing-you-sign = Sie unterschreiben als <b>{ $person }</b>.
signing-not-you = Das sind nicht Sie?
signing-sign-browser-turn = Um im Browser zu unterschreiben, schalten Sie JavaScript ein: Ihr Schlüssel verlässt den Browser nie. Oder nutzen Sie { $command }, das auch ohne JavaScript funktioniert.
signing-your-last-answer = Ihre letzte Antwort wurde nicht gesendet: Die Seite wurde neu geladen, bevor die Antwort ankam. Bitte antworten Sie erneut.
signing-your-last-change = Ihre letzte Änderung
signing-keep-page-open-sent = Lassen Sie diese Seite offen: Es wird gesendet, sobald ein Server antwortet.
signing-this-was-not-accepted = Das wurde nicht akzeptiert:
signing-close = Schließen

## standing

standing-approved-soon-been = Der Antrag ist angenommen, sobald er { $hold } lang ununterbrochen die nötige Mehrheit hat.
standing-voting-ends-earlier = Die Abstimmung endet früher, wenn der Antrag { $hold } lang die nötige Mehrheit behält.
standing-everybody-who-does = wer nicht abstimmt, zählt als Gegenstimme
standing-everybody-who-does-not = wer nicht abstimmt, zählt als halbe Gegenstimme
standing-everybody-who-does-not-vote = wer nicht abstimmt, zählt als { $share } einer Gegenstimme
standing-approved-once-been-passing = Der Antrag ist angenommen, sobald er { $hold } lang die nötige Mehrheit hat.
standing-absent-rounded = Ihre Summe wird auf neun Nachkommastellen aufgerundet.
standing-approved-if-passing = Der Antrag ist angenommen, wenn er am Ende der Abstimmung die nötige Mehrheit hat.
standing-approved-moment-unless = Der Antrag wird gleich angenommen, außer er verliert die nötige Mehrheit.
standing-approved-unless-stops-passing = Der Antrag wird { $when } angenommen, außer er verliert die nötige Mehrheit.

## step

step-open-voting = Abstimmung eröffnen: { $title }
step-cancel = Annullieren: { $title }
step-open-voting-now = Die Abstimmung jetzt eröffnen?
step-cancel-proposal = Diesen Antrag annullieren?
step-you-cannot-do = Das können Sie jetzt nicht tun. Nur der Antragsteller und die Verwalter der Gruppe können es, und nur bei einem Entwurf.
step-you-cannot-do-now = Das können Sie jetzt nicht tun. Nur der Antragsteller und die Verwalter der Gruppe können es, und nur vor dem Ende der Abstimmung.
step-those-who-members = Abstimmen kann, wer jetzt Mitglied ist. Wer später beitritt, kann es nicht.
step-you-cannot-undo = Das können Sie nicht rückgängig machen. Alle können den Antrag weiterhin lesen.
step-one-vote-votes = { $voters ->
    [one] Eine Stimme wurde abgegeben. Für eine Kopie zählt sie nicht.
   *[other] { $voters } Stimmen wurden abgegeben. Für eine Kopie zählen sie nicht.
  }
step-vote-repeats-next = Diese Abstimmung wiederholt sich, und die nächste bleibt geplant. Annullieren Sie auch die nächste, um die Serie zu beenden.
step-also-ends-series = Damit endet auch die Serie: Die Abstimmung wiederholt sich nicht mehr.
step-cancel-the-proposal = Antrag annullieren
step-cancel-propose-copy = Annullieren und neu beantragen

## tiers

tiers-request-no-amount = die Anfrage nennt keinen Betrag
tiers-amount-over = der Betrag liegt über { $limit }
tiers-amount-over-together = der Betrag liegt zusammen mit den früheren Beträgen des Antragstellers ({ $earlier }) über { $limit }
tiers-proposal = dieser Antrag hat die Kategorie „{ $category }“
tiers-proposal-needs-votes-everybody = dieser Antrag hat die Kategorie „{ $category }“ und braucht die Stimmen aller
tiers-proposal-needs = dieser Antrag hat die Kategorie „{ $category }“ und braucht { $share }
tiers-must-approve = { $need ->
    [one] { $need } Person muss zustimmen
   *[other] { $need } Personen müssen zustimmen
  }
tiers-and = { $first }, und { $next }
tiers-all-members-decide = { $reason }, daher entscheiden alle Mitglieder nach der üblichen Regel
tiers-reason-and-needs = { $reason }, daher gilt: { $needs }

## time

time-over = vorbei
time-in-s = in { $seconds } s
time-min = in { $minutes } Min.
time-hour-hours = { $hours ->
    [one] in { $hours } Stunde
   *[other] in { $hours } Stunden
  }
time-day-days = { $days ->
    [one] in { $days } Tag
   *[other] in { $days } Tagen
  }
time-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tage
  }
time-hours = { $count ->
    [one] { $count } Stunde
   *[other] { $count } Stunden
  }
time-minutes = { $count ->
    [one] { $count } Minute
   *[other] { $count } Minuten
  }
time-seconds = { $count ->
    [one] { $count } Sekunde
   *[other] { $count } Sekunden
  }
time-numeric-day = { $day }.{ $month }.{ $year }
time-numeric = { $day }, { $clock }
time-voting-ends-after = Die Abstimmung endet nach einem letzten Aufruf.
time-last-call-voting = Letzter Aufruf: Die Abstimmung endet um { $time } UTC.
time-left = Noch { $larger } und { $smaller }.
time-time-over = Die Zeit ist abgelaufen.
time-less-than-minute-left = Noch weniger als eine Minute.
time-minute-minutes-left = { $minutes ->
    [one] Noch { $minutes } Minute.
   *[other] Noch { $minutes } Minuten.
  }
time-hour-hours-left = { $hours ->
    [one] Noch { $hours } Stunde.
   *[other] Noch { $hours } Stunden.
  }
time-day-days-left = { $days ->
    [one] Noch { $days } Tag.
   *[other] Noch { $days } Tage.
  }

## turnout

turnout-enough-voted = Es haben genug abgestimmt.
turnout-quorum-but-supporters = Das Quorum ist erreicht. Die Abstimmung ist kurz und kann daher noch scheitern, wenn die Zahl der Unterstützer unter { $needed } bleibt.
turnout-too-few-voted = Zu wenige haben abgestimmt.
turnout-one-more-more = { $missing ->
    [one] Für ein gültiges Ergebnis fehlt noch eine Stimme.
   *[other] Für ein gültiges Ergebnis fehlen noch { $missing } Stimmen.
  }
turnout-voting-ended = Die Abstimmung ist beendet.
turnout-voting-stays-open = Die Abstimmung läuft bis zum Ende der Frist, denn Mitglieder, deren Vertretung abgestimmt hat, können noch selbst abstimmen.
turnout-voting-stays-open-until = Die Abstimmung läuft bis zum Ende der Frist, denn Mitglieder, deren Vertretung abgestimmt hat, können noch selbst abstimmen: { $awaited }.
turnout-nobody-sees-count = Bis zum Ende der Abstimmung sieht niemand den Zwischenstand.
turnout-count-far = Der Zwischenstand
turnout-passing = Hat seit { $since } die nötige Mehrheit.
turnout-not-passing = Hat die nötige Mehrheit nicht.

## voters

voters-body-reports = Ein Gremium, das meldet: { $votes }.
voters-you-also-vote = Sie vertreten auch die Mitglieder, die Ihnen ihre Stimme übertragen haben, außer diese stimmen selbst ab.
voters-you-also-vote-unless = <b>Sie vertreten auch { $names }</b>. Wer selbst abstimmt, wird nicht vertreten.
voters-you-also-vote-maybe = <b>Sie vertreten auch { $names } und vielleicht weitere</b>. Wer selbst abstimmt, wird nicht vertreten.
voters-weight = Stimmgewicht { $weight }
voters-sure = zu { $percent } sicher
voters-back-vote = Zurück zur Abstimmung
voters-answers-vote-not-shown = Die Antworten dieser Abstimmung werden nicht angezeigt.
voters-there-nobody-show-page = Auf dieser Seite gibt es niemanden anzuzeigen.
voters-show-next-page = Nächste Seite anzeigen
voters-ballots-deleted = Die Stimmzettel wurden gelöscht
voters-your-group-does = Ihre Gruppe bewahrt Stimmzettel hier nicht für immer auf. Diese wurden am { $at } gelöscht. Ein Inhaber hat sie im Export mit dieser Prüfsumme: { $export }
voters-who-voted-how = Wer wie abgestimmt hat
voters-reason-erased = Die Begründung wurde gelöscht.
voters-see-all-votes-reasons = Alle Stimmen und Begründungen ansehen
voters-voted-through-delegate = Durch eine Vertretung abgestimmt
voters-through = durch { $delegate }
voters-not-voted-yet = Noch nicht abgestimmt
voters-did-not-vote = Nicht abgestimmt
voters-see-who-not-voted = Ansehen, wer nicht abgestimmt hat

## warning

warning-precedent-failed = Ein ähnlicher Beschluss ist fehlgeschlagen.
warning-precedent-rolled-back = Ein ähnlicher Beschluss wurde rückgängig gemacht.
warning-precedent-rejected = Ein ähnlicher Antrag wurde in den letzten 30 Tagen abgelehnt.
warning-large-number = Eine Zahl darin ist viel größer als alle, denen bisher zugestimmt wurde.
warning-first-request = Diese Personen haben keiner der früheren Anfragen zugestimmt.
warning-new-program = Keine freigegebene Anfrage hat bisher dieses Programm oder Werkzeug ausgeführt.
warning-new-machine = Keine freigegebene Anfrage dieser Person kam bisher von diesem Rechner.
warning-new-recipient = Nichts, dem bisher zugestimmt wurde, hatte diesen Empfänger.
warning-new-requester = Von dieser Person kam bisher keine freigegebene Anfrage.
warning-fewer-approvals = Diese Anfrage braucht weniger Zustimmungen als eine frühere.
warning-irreversible = Laut Antragsteller lässt sich das nicht rückgängig machen.
warning-chosen-electors = Der Antragsteller hat ausgewählt, wer abstimmt.
warning-chosen-method = Der Antragsteller hat eine andere Art der Auszählung gewählt als die übliche.
warning-short-period = Zum Antworten bleibt weniger Zeit als üblich.
warning-weaker-policy = Dies senkt die Anforderungen an spätere Anträge.

## way

way-certified = Beglaubigt
way-not-certified-yet = Noch nicht beglaubigt
way-no-certificate = Kein Zertifikat
way-certified-by = Beglaubigt von { $signed } der { $seats } Server, die jede Auszählung prüfen.
way-awaited = Dieses Ergebnis ist gespeichert, aber noch nicht beglaubigt. Es kann sich noch ändern.
way-stored-only = Dieses Ergebnis ist gespeichert. Kein Komitee zählt es nach.
way-before-committee = Dieses Ergebnis ist älter als das Komitee und erhält daher kein Zertifikat.
way-stored = Als Eintrag { $entry } des Logs gespeichert, mindestens von { $nodes }.
way-recounted = Anhand der unterschriebenen Stimmzettel nachgezählt.
way-not-recounted = Noch nicht von genügend Sitzen nachgezählt.
way-signed = Unterschrieben von { $seats }, in Epoche { $epoch } des Komitees.
way-not-signed = Noch nicht unterschrieben.
way-silent-seats = Stumme Sitze: { $seats }.
way-checked = In diesem Browser geprüft.
way-not-checked = In diesem Browser nicht geprüft.
way-checked-on-computer = Auf diesem Computer geprüft und nachgezählt.

## words

category-standard = normal
category-significant = wichtig
category-critical = kritisch
category-emergency = Notfall
secret-warning = Diese Abstimmung ist geheim: Die Stimmzettel sind verschlüsselt; die Nachweise hat noch niemand außerhalb des Projekts geprüft.
status-draft = Entwurf
status-review = in Prüfung
status-voting = in Abstimmung
status-halted = angehalten
status-escalated = weitergeleitet
status-approved = angenommen
status-rejected = abgelehnt
status-no-quorum = nicht beschlussfähig
status-no-consensus = keine Einigung
status-expired = abgelaufen
status-cancelled = annulliert
status-appealed = Einspruch eingelegt
status-implementation = in Umsetzung
status-executed = umgesetzt
status-monitoring = unter Beobachtung
status-closed = abgeschlossen
