### Translated by a language model. No speaker has reviewed it.

## language

language-name = Español
language-direction = ltr
language-decimal-separator = ,
language-thousands-separator = { "\u202F" }
language-full-stop = .
language-comma = ,{ " " }
language-list = { $others } y { $last }
language-quoted = «{ $name }»

## action

action-action = Acción
action-what-approved = Lo que se aprueba
action-people = Personas
action-show-files-environment = Mostrar archivos y entorno

## advice

advice-action-same-last = La acción es la misma que en { $since }, la última ejecución de este programa aprobada por { $by }.
advice-action-same-last-request = La acción es la misma que en { $since }, la última solicitud con esta regla aprobada por { $by }.
advice-action-same-last-request-kind = La acción es la misma que en { $since }, la última solicitud de este tipo aprobada por { $by }.
advice-last-run-program-approved = Desde { $since }, la última ejecución de este programa aprobada por { $by }:
advice-last-request-under = Desde { $since }, la última solicitud con esta regla aprobada por { $by }:
advice-last-request-kind-approved = Desde { $since }, la última solicitud de este tipo aprobada por { $by }:
advice-further-changes-not-listed = Otros cambios que no se muestran: { $omitted }.
advice-variable = La variable { $name }
advice-file = El archivo { $name }
advice-program = El programa
advice-machine = La máquina
advice-user = El usuario
advice-folder = La carpeta
advice-field = El campo { $name }
advice-argument-new = El argumento { $after } es nuevo.
advice-argument-gone = El argumento { $before } ya no está.
advice-arguments-another-order = Los argumentos están en otro orden.
advice-new = { $field } no figuraba antes.
advice-no-longer-listed = { $field } ya no figura.
advice-now = { $field } era { $before } y ahora es { $after }.
advice-new-value = { $field } no figuraba antes y tiene el valor { $after }.
advice-gone = { $field } ya no está. Era { $before }.
advice-new-item = { $field } tiene un elemento nuevo: { $after }.
advice-no-longer-item = { $field } ya no tiene el elemento { $before }.
advice-items-another-order = { $field } tiene sus elementos en otro orden.
advice-changed = { $field } ha cambiado.
advice-approved = aprobada
advice-not-decided-yet = aún sin decidir
advice-refused = rechazada
advice-withdrawn = retirada
advice-void = no válida
advice-upheld-after-appeal = confirmada tras una apelación
advice-voted-again-after-appeal = votada de nuevo tras una apelación
advice-appealed = apelada
advice-rolled-back = revertida por { $by }
advice-expected = se esperaba { $text }
advice-had-intended-effect = tuvo el efecto previsto
advice-ran = se ejecutó
advice-failed = falló
advice-report = tiene un informe
language-labelled = { $label }: { $value }
advice-carried-out-no-report = llevada a cabo, sin informe
advice-more = { $more } más
advice-usually-votes-not = { $names } suele votar y aún no ha votado.
advice-who-usually-votes = { $count ->
    [one] { $count } persona que suele votar aún no ha votado: { $names }.
   *[other] { $count } personas que suelen votar aún no han votado: { $names }.
  }
advice-expect-turnout-about = Se espera una participación de alrededor de { $low }.
advice-expect-turnout = Se espera una participación de entre { $low } y { $high }.
advice-will-probably-reach = Es probable que haya cuórum: desde este punto, se habría alcanzado en { $reaching } de las últimas { $all } votaciones.
advice-will-probably-miss = Es probable que no haya cuórum: desde este punto, se habría alcanzado en { $reaching } de las últimas { $all } votaciones.
advice-may-miss-quorum = Puede que no haya cuórum: desde este punto, se habría alcanzado en { $reaching } de las últimas { $all } votaciones.
advice-approval-likely = Es probable que se apruebe.
advice-outcome-open = El resultado es incierto.
advice-approval-unlikely = Es poco probable que se apruebe.
advice-forecast-outcome-shown = Verá un pronóstico del resultado después de votar.
advice-not-shown-could = { $kind } no se muestran: hay { $forecasts } que evaluar y hacen falta { $needed }.
advice-not-shown-them = { $kind } no se muestran: { $forecasts } de ellos tienen una puntuación de Brier de { $brier }, y la referencia tiene { $baseline }. Cuanto más baja, mejor.
advice-shown-them-brier = { $kind } se muestran: { $forecasts } de ellos tienen una puntuación de Brier de { $brier }, y la referencia tiene { $baseline }. Cuanto más baja, mejor.
advice-forecasts-quorum = Los pronósticos del cuórum
advice-forecasts-outcome = Los pronósticos del resultado
advice-comparison-earlier-decisions = No se pudo cargar la comparación con decisiones anteriores. Vuelva a cargar la página para verla.
advice-good-know = Conviene saber
advice-open = Abrir { $since }
advice-warnings = Advertencias
advice-open-id = Abrir { $id }
advice-similar-proposals = Propuestas parecidas

## answer

answer-abstained = Se abstuvo
answer-you-voted = Usted votó a favor.
answer-you-voted-against = Usted votó en contra.
answer-you-abstained = Usted se abstuvo.
answer-your-answer-encrypted = Su respuesta está cifrada. Su papeleta tiene el código { $code }.
answer-your-answer-is-encrypted = Su respuesta está cifrada.
answer-your-answer-hidden = Su respuesta está oculta hasta que termine la votación.

## appeal

appeal-administrator = Un administrador
appeal-decide-appeal = Resolver la apelación
appeal-read-whole-appeal = Leer toda la apelación
appeal-reviewers-decide-until = Los revisores pueden resolver hasta el { $until }. La decisión queda en espera, y se mantiene si no resuelven.
appeal-reviewed-appeal-members = { $reviewer } ha revisado la apelación: <b>los miembros votan por segunda vez, y ese resultado es definitivo</b>.
appeal-reviewed-appeal-decision-stands = { $reviewer } ha revisado la apelación: <b>la decisión se mantiene</b>.
appeal-reviewers-or-members = Los revisores pueden resolver hasta el { $until }. Si no resuelven, la decisión se mantiene, salvo que hayan apelado { $needed } miembros. En ese caso, todos votan de nuevo.
appeal-appellants-outnumber = Nadie resolvió la apelación a tiempo, y han apelado suficientes miembros: <b>los miembros votan por segunda vez, y ese resultado es definitivo</b>.
appeal-nobody-decided-appeal = Nadie resolvió la apelación a tiempo, así que <b>la decisión se mantiene</b>.
appeal-result-of-second-vote = El resultado anterior es el de la segunda votación. La primera había aprobado la propuesta.
appeal-title = Apelación: { $title }
appeal-heading = La apelación contra
appeal-heading-new = Apelar contra
appeal-you-cannot-appeal = Usted no puede apelar esta decisión. Quienes podían votar tienen un plazo breve para apelar después de aprobarse una propuesta.
appeal-appeals-reviewed = La revisión de las apelaciones está a cargo de { $reviewers }.
appeal-owners-group-review = Los titulares de este grupo revisan las apelaciones. El titular que haya apelado no lo hace.
appeal-no-member-reviews = Aquí ningún miembro revisa las apelaciones. Solo puede resolverlas un administrador de { $cluster }, así que avísele.
appeal-grounds = Los argumentos
appeal-dismissed-earlier = Una apelación anterior
appeal-what-reviewers-found = Conclusiones de los revisores
appeal-hearing = La audiencia
appeal-your-decision = Su resolución
appeal-decision-stands = La decisión se mantiene
appeal-members-vote-again = Los miembros votan de nuevo
appeal-everybody-who-can = Todos los que pueden ver la decisión pueden leerlo. Después no podrá cambiar su resolución.
appeal-decide = Resolver
appeal-join-appeal = Sumarse a la apelación
appeal-your-appeal = Su apelación
appeal-you-can-appeal = Puede apelar hasta el { $until }. La decisión queda entonces en espera hasta que un revisor la confirme o haga que los miembros voten de nuevo.
appeal-your-grounds = Sus argumentos
appeal-everybody-who-can-see = Todos los que pueden ver la decisión pueden leerlos, con su nombre. Una apelación no se puede retirar.
appeal-button = Apelar
appeal-label = Apelación
appeal-what-you-wrote = Lo que usted escribió
appeal-one-other-member = { $others ->
    [0] { $first } ha apelado
    [one] { $first } y otro miembro han apelado
   *[other] { $first } y otros { $others } miembros han apelado
  }
appeal-appeals-you-decide = Apelaciones que debe resolver
appeal-until = Hasta el { $until }

## approval

approval-succeeded = Terminó bien
approval-failed = Falló
approval-approvals-far = Aprobaciones hasta ahora: { $approved } de { $need }.
approval-waits-answers = Espera respuestas
approval-approved-being-checked = Aprobada, en comprobación
approval-approved-not-used-yet = Aprobada, aún sin usar
approval-approved-used = Aprobada y usada
approval-refused = Rechazada
approval-cannot-approved-any-more = Ya no se puede aprobar.
approval-not-approved = No aprobada
approval-too-few-answered-time = Faltaron respuestas dentro del plazo.
approval-withdrawn = Retirada
approval-not-used = No se usó.
approval-not-valid = No válida
approval-enough-had-approved = Había suficientes aprobaciones, pero se retiró la solicitud, se fue alguien que la aprobó o el recuento omitió una respuesta.
approval-approved-needed = Aprobaciones: { $approved }; necesarias: { $need }.
approval-you-refused = Usted la ha rechazado
approval-final = Es definitivo.
approval-until-enough-others = Mientras no la aprueben suficientes personas, aún puede rechazarla.
approval-you-approved = Usted la ha aprobado
approval-you-asked = Usted lo solicitó
approval-others-decide = Deciden otras personas.
approval-not-answered = no ha respondido
approval-did-not-answer = no respondió
approval-approved = aprobó
approval-has-refused = rechazó
approval-which-does-not-count = { $answer }, pero no cuenta: { $reason }
approval-member-removed = este miembro fue dado de baja
approval-member-suspended = este miembro está suspendido
approval-member-only-reader-now = este miembro ahora es solo lector
approval-member-left-groups-rule = este miembro ha salido de los grupos de la regla
approval-key-signed-ended = la llave que firmó ya no es válida
approval-reason-newer-version = el motivo es de una versión más reciente
approval-asks-do-once = { $requester } solicita hacer esto, una sola vez
approval-node-says-signed-request = Según el nodo, { $requester } ha firmado esta solicitud.
approval-requester-removed = Se ha dado de baja a { $requester } después de esta solicitud.
approval-node-no-signature = El nodo no tiene la firma de { $requester } para esta solicitud. Pudo hacerla cualquiera capaz de obtener un token de API a su nombre.
approval-answer-until = Puede responder hasta el { $until }.
approval-approval-can-used-until = La aprobación se puede usar hasta el { $until }.
approval-used = Se usó el { $at }.
approval-nobody-reported-yet = Nadie ha informado aún de cómo terminó el comando.
approval-reports = { $reporter } informa: { $report }
approval-what-says = Lo que dice { $requester }
approval-approve = Aprobar
approval-refuse = Rechazar
approval-see-proof = Ver la prueba
approval-refusal-final-you = El rechazo es definitivo. Después no podrá aprobar esta solicitud, y su rechazo puede ponerle fin.
approval-yes-refuse = Sí, rechazar
approval-whoever-runs-server = Quien administra el servidor de esta página puede cambiar lo que usted firma. En producción, use { $command } o { $other_command }.
approval-show-word-word = Mostrar palabra por palabra lo que firma
approval-how-answer = Cómo responder
approval-open-page-browser = Abra esta página en el navegador con el que se unió, o ejecute:
approval-request-follows-rule-version = La solicitud { $id } sigue la regla «{ $name }», versión { $version }.
approval-these-people-signer = Estas son las personas del firmante «{ $signer }».
approval-chose-them-request = { $requester } las eligió para la solicitud { $id }.

## ballot

ballot-place = Posición de { $name }
side-for = A favor
side-against = En contra
side-abstain = Abstención
ballot-you-chosen-most = Ha elegido { $chosen } de un máximo de { $limit }.
ballot-together-they-cost = En total cuestan { $cost }{ $currency }.
ballot-budget-you-may = El presupuesto es de { $budget }{ $currency }. Puede elegir más de lo que cubre el presupuesto.
ballot-you-credit-credits = { $credits ->
    [one] Tiene { $credits } crédito.
   *[other] Tiene { $credits } créditos.
  }
ballot-credits-left = Créditos que quedan: { $credits-left }.
ballot-your-ranking = Su orden de preferencia
ballot-not-ranked = Sin ordenar
ballot-good-one-above = igual que la de arriba
ballot-move-up = Subir { $name }
ballot-move-down = Bajar { $name }
ballot-remove-from-your-ranking = Quitar { $name } de su orden de preferencia
ballot-how-sure-you = ¿Con qué certeza vota?
ballot-why = ¿Por qué?
ballot-write-least-20 = Escriba al menos 20 caracteres. Un voto con un motivo más corto puede restarle reputación.
ballot-give-reason = Dar un motivo
ballot-your-reason = Su motivo
ballot-your-answer = Su respuesta: <b>{ $answer }</b>
ballot-code-your-encrypted-ballot = Código de su papeleta cifrada: { $code }
ballot-your-answer-could = Su respuesta aún no se pudo cifrar, así que no tiene código. Al votar se intentará de nuevo.
ballot-check-device = Comprobar el dispositivo
ballot-ballot-code-discarded = Se ha descartado la papeleta con el código { $code }.
ballot-run-another-device = Ejecute esto en otro dispositivo. Debe mostrar su respuesta y el código que vio antes de la comprobación. Si no es así, no vote con este dispositivo. Si alguien de confianza le dio el archivo { $file }, añada { $code }.
ballot-command-reveals-answer = El comando revela la respuesta de la papeleta descartada. Usted no ha votado con ella: ya hay otra papeleta con un código nuevo.
ballot-you-can-choose = Puede elegir { $limit } como máximo. Quite alguna.
ballot-you-only-credit = { $credits ->
    [one] Solo tiene { $credits } crédito. Quite alguno.
   *[other] Solo tiene { $credits } créditos. Quite alguno.
  }
ballot-not-sent-yet = Aún no se ha enviado.
ballot-choose-again = Elegir de nuevo
ballot-first-may-have-arrived = Puede que su primera respuesta haya llegado. Si es así, cuenta hasta que envíe otra, o para siempre si los votos son definitivos.
ballot-press-vote-abstain = Pulse «Votar» para abstenerse.
ballot-vote-button = Votar
ballot-you = ¿Está a favor?
ballot-choose-against-abstain = Elija «A favor», «En contra» o «Abstención».
ballot-choose-one = Elija una
ballot-choose-option = Elija una opción.
ballot-choose-all-you-approve = Elija todas las que apoye
ballot-choose-least-one-option = Elija al menos una opción.
ballot-what-should-funded = ¿Qué se debe financiar?
ballot-choose-everything-you = Elija todo lo que usted pagaría.
ballot-rank-options = Ordene las opciones
ballot-begin-one-you = Empiece por la que prefiera. Ordene tantas como quiera.
ballot-rank-least-one-option = Ordene al menos una opción.
ballot-share-your-credits = Reparta sus créditos
ballot-four-times-many = El cuádruple de créditos cuenta el doble.
ballot-give-least-one-credit = Asigne al menos un crédito.
ballot-choose-up = Elija hasta { $limit }.
ballot-choose-up-to-limit = Elija hasta { $limit }
ballot-elected = { $seats ->
    [one] Se cubre { $seats } puesto.
   *[other] Se cubren { $seats } puestos.
  }
ballot-others-can-see = Los demás pueden ver su nombre y que ha votado. Su respuesta se cifra en este equipo, y solo se descifra la suma de todas las respuestas.
ballot-others-can-see-your = Los demás pueden ver su nombre y que ha votado. Su navegador cifra su respuesta, y solo se descifra la suma de todas las respuestas. Pero quien administra el nodo que sirve esta página podría modificarla y leer su respuesta. Si no confía en esa persona, vote con el programa Aegis en su propio equipo.
ballot-nobody-sees-your = Nadie ve su respuesta hasta que termine la votación. Después, los demás podrán ver su nombre, su respuesta y su motivo.
ballot-others-can-see-your-name = Los demás pueden ver su nombre, su respuesta y su motivo.
ballot-rank = { $place }.
ballot-none-of-these = (ninguna de estas)
ballot-none-label = Ninguna de estas
ballot-add = Añadir

## check

check-schedule-voting = Programar la votación
check-publish-without-opening = Publicar sin abrir
check-check-your-proposal = Revise su propuesta
check-check-your-proposal-once = Revise su propuesta. Una vez firmada, nadie podrá cambiarla, ni siquiera usted.
check-why = Por qué
check-costs = cuesta
check-budget = Presupuesto
check-change = Cambiar
check-draft-has-changed = El borrador ha cambiado. Revíselo de nuevo.
check-what-you-sign = Lo que firma
check-show-word-word = Mostrarlo palabra por palabra
check-never-opens = La asamblea no puede votarlo: no está en la convocatoria, así que su votación debe durar { $duration }, y la asamblea termina antes.

## cluster

cluster-voting-nodes-answer = { $answering ->
    [one] Responde { $answering } de { $voters } nodos con voto.
   *[other] Responden { $answering } de { $voters } nodos con voto.
  }
cluster-can-read = permiten leer con { $option }
cluster-can-be-read = permiten leer
cluster-nothing-can-decided-now = Ahora no se puede decidir nada.
cluster-too-few-voting = No responden suficientes nodos con voto. Sin respuesta: { $names }. No se ha perdido nada. Los nodos que responden no aceptan escrituras, y { $reading }. Si los que no responden solo están aislados, puede que sigan decidiendo.
cluster-nothing-lost-election = No se ha perdido nada. La elección necesita un nodo que no puede ser líder.
cluster-cluster-choosing-leader = El clúster está eligiendo un líder.
cluster-nothing-lost-usually = No se ha perdido nada. Suele tardar unos segundos.
cluster-too-few-voting-nodes = No hay suficientes nodos con voto que puedan atender solicitudes.
cluster-not-ready = No están listos: { $unready }.
cluster-voting-nodes-answer-accept = { $answering } de { $voters } nodos con voto responden y aceptan lecturas y escrituras. Sin respuesta: { $names }. Los nodos que solo están aislados no aceptan escrituras, y { $reading }.
cluster-cluster-accepts-votes = El clúster acepta votos, pero no certifica ninguna decisión, porque hay demasiados puestos que no responden.
cluster-only-one-voting-node = tiene un solo nodo con voto
cluster-stops-if-another = se detiene si falla otro nodo con voto
cluster-stops-certifying-decisions = deja de certificar decisiones si falla otro nodo con puesto
cluster-survives-loss-one-node = resiste la pérdida de un nodo
cluster-survives-loss-one = { $nodes ->
    [one] resiste la pérdida de un nodo
   *[other] resiste la pérdida de { $nodes } nodos
  }
cluster-cluster-healthy = El clúster está en buen estado y { $survives }.
cluster-cluster-works = El clúster funciona y { $survives }.
cluster-cluster-works-but = { $problems ->
    [one] El clúster funciona, pero un asunto requiere atención; el clúster { $survives }.
   *[other] El clúster funciona, pero { $problems } asuntos requieren atención; el clúster { $survives }.
  }
cluster-cluster = Clúster
cluster-leading = Líder
cluster-following = Seguidor
cluster-silent = Sin respuesta
cluster-unknown = Desconocido
cluster-witness = Testigo
cluster-standby = Reserva
cluster-role-voter = Con voto
cluster-learner = Aprendiz
cluster-node-sees = Según el nodo { $node }, el { $now }.
cluster-one-thing-needs = { $count ->
    [one] Un asunto requiere atención
   *[other] { $count } asuntos requieren atención
  }
cluster-since = Desde el { $since }.
cluster-node = Nodo
cluster-role = Rol
cluster-state = Estado
cluster-address = Dirección
cluster-decision-decisions-certified = { $count ->
    [one] Hay { $count } decisión certificada.
   *[other] Hay { $count } decisiones certificadas.
  }
cluster-cluster-no-committee = Este clúster no tiene comité, así que sus decisiones no tienen certificado.
cluster-rules-level-apply = Se aplican las reglas del nivel { $level }.
cluster-level-wait = { $reason }, así que el nivel { $level } debe esperar.

## command

command-program = programa
command-arguments = argumentos
command-folder = carpeta
command-machine = máquina
command-user = usuario
command-private-copy = copia privada
command-standard-input = lee
command-not-fixed = puede cambiar
command-files = no debe cambiar
command-found-at = se encuentra en
command-secret-environment = secretos
command-environment = entorno

## count

count-most-votes = { $who } tiene el mayor número de votos: { $total }.
count-more-than-half = { $who } tiene más de la mitad de los votos que siguen en juego: { $part } de { $whole }.
count-preferred-each-others = { $who } gana frente a cada una de las demás opciones.
count-wins-along-strongest = { $who } gana por los caminos más fuertes (Schulze); ninguna opción gana frente a cada una de las demás.
count-order-ties = el orden de desempate
count-order-ids = el orden de los identificadores
count-option = opción { $place }
count-nobody = Nadie
count-nobody-named-ballot = Ninguna papeleta nombra a nadie.
count-tied-comes-first = { $who } empata con { $others } y va primero en { $order }.
count-exhausted-ballots = (papeletas agotadas)
count-then = { $first } y luego { $next }
count-heading-option = Opción
count-votes = Votos
count-round = Ronda { $number }
count-round-round = la ronda { $round }
count-after-round-tied = Tras la ronda { $round }, { $tied } empataron en el último lugar; según { $rule }, { $leaver } queda fuera.
count-full-order = El orden completo es { $order }.
count-over = Frente a { $number }
count-preferred = Opción preferida
count-budget-left = Sobrante del presupuesto: { $amount }.
count-larger-shares-would = Con partes mayores no se financiaría nada más que quepa en él.
count-spend-more-shares = Para aprovecharlo mejor, las partes se aumentaron en { $added } por papeleta, como si el presupuesto fuera de { $budget }.
count-not-funded = Sin financiar: { $names }.
count-equal-scores-decided = { $tied } tienen la misma puntuación, así que decidió { $order }.
count-option-costs-supporters = Se financia primero la opción que menos cuesta a quienes la apoyan (si hay empate, la primera por identificador), siempre que puedan pagarla con sus partes.
count-option-highest-score = Se financia primero la opción con mayor puntuación, y se salta la que no cabe.
count-option-highest-score-funded = Se financia primero la opción con mayor puntuación, hasta que una no quepa.
count-option-needs-score = Una opción necesita una puntuación de { $least }.
count-paid = Pagado
count-supporters = Apoyos
count-score = Puntuación
count-funded = Se financia
count-won = ha ganado { $option }
count-comes-next = a continuación viene { $option }
count-no-other-option = ninguna otra opción tiene más de la mitad de los { $valid } votos válidos
count-no-option-more = ninguna opción tiene más de la mitad de los { $valid } votos válidos
count-count-shows-one = Este recuento muestra una forma de desempatar. Otra forma da otro resultado.
count-nobody-elected = No se elige a nadie, porque { $cause }.
count-nobody-is-elected = No se elige a nadie.
count-hold-run-off-between = Celebre una segunda vuelta entre { $run_off }.
count-elected = Obtiene puesto
count-tied-elected = Empata, obtiene puesto
count-tied = Empata
count-result = Resultado
count-first-choices-counted = { $quota ->
    [one] Se cuentan las primeras preferencias. El cociente para un puesto es de { $quota } voto.
   *[other] Se cuentan las primeras preferencias. El cociente para un puesto es de { $quota } votos.
  }
count-stage = Etapa { $number }
count-lost-rounding = (perdido por redondeo)
count-same-surplus-decides = { $tied } tienen el mismo excedente; cuál se transfiere primero se decide según { $rule }.
count-tied-fewest-votes = { $tied } empatan en el último lugar; se desempata según { $rule }.
count-vote-votes-more = { $votes ->
    [one] { $name } supera el cociente en { $votes } voto, así que cada una de estas papeletas transfiere parte de su valor.
   *[other] { $name } supera el cociente en { $votes } votos, así que cada una de estas papeletas transfiere parte de su valor.
  }
count-fewest-votes-eliminated = { $name } tiene el menor número de votos, { $votes }, y queda fuera.
count-gets-from-ballot-ballots = { $ballots ->
    [one] { $name } recibe { $gain } de { $ballots } papeleta
   *[other] { $name } recibe { $gain } de { $ballots } papeletas
  }
language-sentence = { $words }.
count-vote-votes = { $votes ->
    [one] { $votes } voto
   *[other] { $votes } votos
  }
count-no-further-choice = { $ballots ->
    [one] No quedan más preferencias en { $ballots } papeleta, que vale { $worth }.
   *[other] No quedan más preferencias en { $ballots } papeletas, que valen { $worth }.
  }
count-stage-stage = la etapa { $stage }
count-reaches-quota-reach = { $count ->
    [one] { $names } alcanza el cociente y obtiene puesto.
   *[other] { $names } alcanzan el cociente y obtienen puesto.
  }
count-reaches-reach-quota = { $count ->
    [one] { $names } alcanza el cociente y obtendría puesto.
   *[other] { $names } alcanzan el cociente y obtendrían puesto.
  }
count-elected-without-quota = { $count ->
    [one] { $names } obtiene puesto sin el cociente, porque no quedan más opciones que puestos.
   *[other] { $names } obtienen puesto sin el cociente, porque no quedan más opciones que puestos.
  }
count-would-elected-without = Se elegiría a { $names } sin el cociente, porque no quedan más opciones que puestos.
count-chart-exhausted = Sin más preferencias
count-answer = Respuesta
count-share-weight = Proporción por peso
count-share = Proporción
count-cost = Costo en { $currency }
count-yes = Sí
count-heading-cost = Costo
count-every-voter-share = Cada votante tiene una parte del presupuesto, y una opción solo se financia si quienes la apoyan aún pueden pagarla.
count-only-votes-funded = Solo se muestran los votos de las opciones financiadas.
count-author-chose-only = { $voters ->
    [one] El autor eligió al único votante.
   *[other] El autor eligió a los { $voters } votantes.
  }
count-abstained = { $abstained ->
    [one] { $abstained } abstención.
   *[other] { $abstained } abstenciones.
  }
count-vote-secret-ballots = La votación fue secreta: las papeletas están cifradas; nadie ajeno al proyecto ha revisado aún las pruebas criptográficas.
count-with-gain = { $votes } (+{ $gained })
count-count = El recuento de { $id }
count-stage-index = Etapa { $index }
count-unreadable = No se puede leer este recuento. El motivo está en el registro del servidor.
count-votes-count-only-quorum = Votos que solo cuentan para el cuórum: { $left_out_count }
count-how-votes-moved = Cómo se transfirieron los votos
count-how-votes-moved-from = Cómo se transfirieron los votos de una ronda a otra. La tabla de arriba tiene las mismas cifras.
count-no = No

## decision

decision-no-quorum-too = sin cuórum: faltó participación
decision-no-consensus-neither = sin consenso: ninguna postura alcanzó el umbral
decision-escalated-policys-arbiter = en arbitraje: debe decidir el árbitro que fijan las normas
decision-halted-too-many = detenida: hay demasiados votantes señalados, así que un administrador debe revisar la votación
decision-expired-deadline-passed = vencida: el plazo terminó antes de abrirse la votación
decision-contested-count-omits-ballots = impugnada: el recuento omite papeletas
decision-sealed-ballots-still-encrypted = sellada: las papeletas siguen cifradas

## decisions

decisions-all = Todas
decisions-open = Abiertas
decisions-decisions = Decisiones
decisions-minutes = Acta
decisions-outcomes = Efectos
decisions-meetings = Asambleas
decisions-drafts = Borradores
decisions-there-nothing-here-yet = Aún no hay nada aquí.
decisions-show-older-ones = Mostrar anteriores

## delegate

delegate-everything = Todo
delegate-critical-proposals = Propuestas críticas
delegate-standard-proposals = Propuestas ordinarias
delegate-scope-decisions = Decisiones
delegate-subject-everything = todos los asuntos
delegate-proposals = las propuestas de categoría { $category }
delegate-decision-proposals = las propuestas de decisión
delegate-proposals-of-type = las propuestas de tipo { $kind }
delegate-maybe-others = { $names }, y quizá otros
delegate-let-vote-you = ¿Delegar su voto en { $to }?
delegate-from-now-vote = Desde ahora, el voto de { $to } en { $subject } cuenta también como voto de usted, salvo que usted vote personalmente. Esto no se aplica a las votaciones ya abiertas, a las secretas ni a las aprobaciones.
delegate-if-they-let = Si esa persona delega su voto en otra, esta última vota también en nombre de usted.
delegate-reader-cannot-vote-present = { $to } tiene el rol de lector y por ahora no puede votar.
delegate-let-them-vote-me = Delegar mi voto
delegate-cancel = Cancelar
delegate-let-somebody-vote-you = Delegar su voto
delegate-their-vote-also = El voto de esa persona cuenta también como voto de usted, salvo que usted vote personalmente. Siempre puede hacerlo. Si esa persona delega en otra, también le pasa el voto de usted.
delegate-choose-who-votes-you = Elija quién vota en nombre de usted.
delegate-what = ¿En qué asuntos?
delegate-continue = Continuar
delegate-you-must-still = { $count ->
    [one] <b>Aún debe votar personalmente</b> en esta votación abierta:
   *[other] <b>Aún debe votar personalmente</b> en estas votaciones abiertas:
  }
delegate-open-vote-keeps = En una votación abierta sigue votando en nombre de usted quien lo hacía cuando se abrió. Para que cuente su propio voto, vote personalmente:
delegate-votes-you = { $delegate } vota en nombre de usted.

## draft

draft-editors = Editores
draft-by = De { $owner }
draft-untitled-draft = Borrador sin título
draft-comment-comments = { $count ->
    [one] { $count } comentario
   *[other] { $count } comentarios
  }
draft-open-suggestion-open-suggestions = { $count ->
    [one] { $count } sugerencia pendiente
   *[other] { $count } sugerencias pendientes
  }
draft-draft-deleted = Este borrador se eliminó
draft-owner-manager-deleted-expired = Su titular o un gestor lo eliminó, o venció su plazo.
draft-see-all-drafts = Ver todos los borradores
draft-choose-editors = Elegir editores
draft-owner-cannot-submit = { $owner } ya no puede presentar este borrador.
draft-take-over = Hacerse cargo del borrador
draft-back = Volver a { $title }
draft-editors-change-text = Los editores cambian el texto y aceptan o rechazan sugerencias. Solo usted puede presentar el borrador. Sus nombres figurarán en la propuesta.
draft-save-editors = Guardar los editores
draft-only-owner-can = Solo el titular puede elegir editores, hasta que se presente el borrador.
draft-kept-copies = Copias guardadas
draft-draft-no-history = Un borrador no tiene historial: las palabras eliminadas se pierden. Un editor puede guardar una copia de los textos y restaurarla después.
draft-name-copy = Nombre de la copia
draft-keep-copy = Guardar una copia
draft-there-no-copies-yet = Aún no hay copias.
draft-unnamed-copy = Copia sin nombre
draft-kept = Guardada por { $author }.
draft-options = Opciones
draft-replace-texts-draft = ¿Sustituir los textos del borrador por esta copia? Los textos actuales se perderán, salvo que haya guardado una copia de ellos.
draft-put-copy-back = Restaurar esta copia
draft-draft-these-texts = El borrador tiene estos textos.
draft-delete-copy-everybody = ¿Eliminar esta copia para todos?
draft-delete-copy = Eliminar esta copia
draft-submitted = Presentado como <a>{ $id }</a>.
draft-draft = <a>Borrador</a> de { $owner }
draft-draft-by-with-owner-editors = <a>Borrador</a> de { $owner }, con { $editors }
draft-draft-submitted-cannot = Este borrador se presentó como <a>{ $proposal_id }</a> y ya no se puede cambiar.
draft-some-changes-not-submitted = Algunos cambios no se presentaron.
draft-they-arrived-too = Llegaron demasiado tarde, así que el texto de abajo es distinto del de la propuesta.
draft-page-only-shows = Esta página solo muestra el borrador. Para cambiarlo, use { $command } o el navegador con el que se unió.
draft-suggest-change-type = Para sugerir un cambio, escríbalo en el texto. Los editores decidirán.
draft-up-date = Al día
draft-saving = Guardando…
draft-saved-several-servers = Guardado en varios servidores
draft-saved-one-server = Guardado en un servidor
draft-connecting = Conectando…
draft-not-sent-yet = Aún sin enviar
draft-your-suggestion-sent = Se envió su sugerencia
draft-saved-only-device = Guardado solo en este dispositivo. Se enviará en cuanto responda un servidor.
draft-not-saved-keep = Sin guardar. Deje esta página abierta hasta que responda un servidor.
draft-no-server-answers = Ningún servidor responde. Puede seguir escribiendo.
draft-server-lacks-your = A este servidor le faltan sus últimos cambios. Seguirán en esta página hasta que los reciba.
draft-not-accepted = No se aceptó: { $refusal }.
draft-this-draft-was-deleted = Este borrador se eliminó.
draft-suggest = Sugerir esto
draft-discard = Descartar
draft-use-servers-text = Usar el texto del servidor
draft-comment = Comentar esto
draft-change-draft-turn-javascript = Para cambiar un borrador, active JavaScript.
draft-show-how-text = Mostrar cómo quedará el texto
draft-there-no-text-yet = Aún no hay texto.
draft-how-do-people-answer = ¿Cómo se responde?
draft-how-long-can = ¿Cuánto tiempo se puede votar?
draft-go-submit = Pasar a presentarlo
draft-you-choose-other = A continuación elegirá los demás ajustes y lo revisará todo antes de firmar.
draft-suggestions = Sugerencias
draft-show-decided = Mostrar las ya decididas ({ $count })
draft-comments = Comentarios
draft-there-no-comments-yet = Aún no hay comentarios.
draft-comment-some-words = Para comentar unas palabras, selecciónelas en el texto.
draft-your-comment = Su comentario
draft-support = Apoyo
draft-supporters-not-shown = Los apoyos no se muestran durante una votación oculta o secreta.
draft-withdraw-my-support = Retirar mi apoyo
draft-support-draft = Apoyar este borrador
draft-this-draft = Este borrador
draft-only-members-your = Solo lo ven los miembros de su grupo, y nada en él está firmado.
draft-deleted-unless-somebody-changes = Se eliminará el { $day }, salvo que alguien lo cambie.
draft-deleted = Se eliminará el { $day }.
draft-delete-draft-everybody = ¿Eliminar este borrador para todos, con sus comentarios? Esto no se puede deshacer.
draft-delete-draft = Eliminar este borrador
draft-drafts = Borradores
draft-draft-members-write = En un borrador, los miembros redactan juntos una propuesta antes de que su titular la presente. Todos en su grupo pueden leerlo, comentarlo y sugerir cambios.
draft-title-new-draft = Título del nuevo borrador
draft-start-draft = Empezar un borrador
draft-there-no-drafts-yet = Aún no hay borradores.
draft-being-written = En redacción
draft-text-yours-only-device = Este texto suyo solo está en este dispositivo
draft-could-not-saved = No se pudo guardar. Copie lo que aún necesite.
draft-remove-from-device = Quitar de este dispositivo

## effect

effect-effect = El efecto
effect-author-expects = El autor espera:
effect-report-due = El plazo para el informe vence el { $at }.
effect-report-due-after = El plazo para el informe vence { $time } después del final de la votación.
effect-reports-had-intended-effect = Según el informe de { $by }, tuvo el efecto previsto.
effect-reports-did-not = Según el informe de { $by }, no tuvo el efecto previsto.
effect-report-effect = Informar del efecto
effect-conflict = se aprobó, pero no ha cambiado nada, porque { $later } ha cambiado lo mismo entretanto
parameter-unset = (sin valor)
parameter-sets-from-to = cambia { $name } de { $from } a { $to }
parameter-sets-to = cambia { $name } a { $to }
parameter-if-version = si { $name } sigue en la versión { $version }
parameter-overwrites = aunque una propuesta posterior lo haya cambiado
effect-only-looks-like-change = esto parece un cambio del clúster, pero no cambia nada en Aegis
effect-unknown-document = esta versión de Aegis no puede saber qué hace la propuesta
effect-committee = si se aprueba, cambia el comité que certifica todas las decisiones
effect-deciders = si se aprueba, otros agentes decidirán todo lo que afecte a todos los espacios
effect-meeting-rules = si se aprueba, las asambleas de este espacio decidirán con estas reglas, con su propio cuórum
effect-signing-keys = si se aprueba, cada firmante recibe una llave nueva
effect-experiment = si se aprueba, el clúster permite o prohíbe un experimento
effect-policies = si se aprueba, las propuestas posteriores se decidirán con reglas nuevas
effect-category-policy = si se aprueba, las propuestas de una categoría se decidirán con otras normas
effect-module = si se aprueba, el clúster registra un módulo como activado o desactivado
effect-report-weights = si se aprueba, los próximos informes de los oráculos dan poder de voto con otras ponderaciones
effect-rollback = si se aprueba, se deshacen los cambios de { $target }
effect-agent-active = si se aprueba, el agente { $target } recupera sus derechos
effect-agent-removed = si se aprueba, se da de baja al agente { $target }
effect-agent-restricted = si se aprueba, se restringen los derechos del agente { $target }
effect-agent-quarantined = si se aprueba, el agente { $target } queda en cuarentena
effect-agent-escalated = si se aprueba, el caso del agente { $target } pasa a una instancia superior
effect-agent-terminated = si se aprueba, se expulsa definitivamente al agente { $target }

## election

election-no-other-option-vote = ninguna otra opción tiene votos
election-no-other-option = ninguna otra opción tiene la mayoría necesaria
election-no-other-option-ahead = ninguna otra opción supera a la de no elegir ninguna
election-wins = Gana { $winner }
election-tie-between = Empate entre { $tied }
election-wins-by-rule = Gana { $winner } por la regla de desempate
election-could-have-won = Con otro desempate, la victoria podría haber sido para { $others }.
election-seats-filled = { $filled } de { $seats } puestos cubiertos
election-seats-filled-tie = { $filled } de { $seats } puestos cubiertos, con un empate
election-wins-winner = Gana { $winner }.
election-elected = Se elige a { $names }.
election-seat-stays-seats = { $seats ->
    [one] Queda { $seats } puesto vacante, porque { $reason }.
   *[other] Quedan { $seats } puestos vacantes, porque { $reason }.
  }
election-tied = { $tied } empatan.
election-tied-seat-seats = { $seats ->
    [one] { $tied } empatan por el puesto.
   *[other] { $tied } empatan por los { $seats } puestos.
  }
election-tied-last-seat-seats = { $seats ->
    [one] { $tied } empatan por el último puesto.
   *[other] { $tied } empatan por los últimos { $seats } puestos.
  }
election-vote-tie-decides-nothing = En esta votación, un empate no decide nada.
election-rule-ties-wins = Por la regla de desempate, gana { $names }.
election-rule-ties-elected = { $count ->
    [one] Por la regla de desempate, { $names } obtiene puesto.
   *[other] Por la regla de desempate, { $names } obtienen puesto.
  }
election-tie-decides-nothing = Un empate no decide nada.
election-if-nothing-else = Si nada más distingue a las opciones empatadas, gana la primera de la lista.
election-if-nothing-else-separates = Si nada más distingue a las opciones empatadas, ganan en este orden: { $order }.

## export

export-export-everything = Exportar todo
export-only-members-can = Aquí solo los miembros pueden exportar su grupo.
export-export-your-groups = La exportación contiene los miembros, las propuestas, los borradores, los comentarios, las actas y las decisiones de su grupo, con las papeletas firmadas. Cualquiera puede comprobarla sin este sitio. No incluye las respuestas ocultas para usted.
export-decisions-whose-ballots = Decisiones cuyas papeletas se eliminaron: { $decisions_without_ballots }. Esas papeletas solo están en una exportación anterior, así que consérvela también.
export-your-group-too = Su grupo tiene demasiados datos para una descarga. Este comando no tiene límite:
export-save-export = Guardar la exportación
export-can-take-minute = Puede tardar un minuto. El archivo dice qué votó cada persona, así que guárdelo en un lugar seguro.
export-check = Comprobarla
export-unpack-file-get = Descomprima el archivo. Pida el archivo { $file } a alguien de confianza y ejecute:

## follow-up

follow-up-what-you-can-do = Qué puede hacer
follow-up-appeal-against-decision = Apelar esta decisión
follow-up-possible-until = Es posible hasta el { $until }.
follow-up-cancel-proposal = Cancelar esta propuesta
follow-up-propose-copy = Proponer una copia

## fork

cluster-fork-detail = Un nodo ha mentido o se restauró con una copia anterior de sus datos.
cluster-forked = El historial del clúster se ha bifurcado.
cluster-gigabytes = { $size } GB
cluster-free-disk = Disco libre
cluster-version = Versión
cluster-what-to-do = Qué hacer
cluster-page-cut-off = Esta página no recibe respuesta de { $node }.
cluster-try-other-node = Muestra el estado del { $now }. Puede que otro nodo sepa más.
cluster-raft-log = El registro (Raft)
cluster-pbft-committee = El comité (PBFT)
cluster-leads-in-term = { $node } es el líder en el mandato { $term }.
cluster-nobody-leads-in-term = No hay líder en el mandato { $term }.
cluster-committed-up-to = Una mayoría ha guardado el registro hasta la entrada { $entry }.
cluster-newest-entry = Última entrada
cluster-seat = Puesto
cluster-primary = Primario
cluster-signing = Firma
cluster-last-signed = Última firma
cluster-signatures-needed = Cada una necesita la firma de { $quorum } de { $seats } puestos.
cluster-epoch-and-view = Es la época { $epoch }, vista { $view }.
cluster-waiting-for-certificate = A la espera de certificado: { $count }
cluster-last-minutes = Los últimos minutos
cluster-certificates = Certificados

## home

home-nothing-open-voting = No hay votaciones abiertas
home-open-votes = Votaciones abiertas
home-more-votes-open = Hay más votaciones abiertas
home-many-things-wait-you = Tiene muchos asuntos pendientes
home-nothing-waits-you = No tiene nada pendiente
home-one-thing-waits = { $count ->
    [one] Tiene un asunto pendiente
   *[other] Tiene { $count } asuntos pendientes
  }
home-votes-you-unless = { $delegate } vota en nombre de usted, salvo que usted vote personalmente.
home-asks-your-approval = { $person } solicita su aprobación.
home-asks-approval = { $person } solicita una aprobación.
home-administrator-proposes = Lo propone un administrador.
home-proposes = Lo propone { $person }.
home-approval = Aprobación
home-vote-now-meeting = Vote ahora, en la asamblea
home-kind-vote = Votación
home-voted = { $voted ->
    [one] Ha votado { $voted } de { $size }
   *[other] Han votado { $voted } de { $size }
  }
home-your-group-will = Su grupo se eliminará el { $at }, con todas sus decisiones. Hasta entonces, un titular puede impedirlo y usted puede <a>guardar una copia</a>.
home-you-will-find = Aquí encontrará las votaciones y las aprobaciones.
home-see-all-decisions = Ver todas las decisiones
home-until = Hasta el { $until }
home-see-all-open-votes = Ver todas las votaciones abiertas
home-meetings = Asambleas
home-you-voted = Ya ha votado
home-ballots-lost = La restauración perdió sus votos sobre estas propuestas
home-you-can-read = Puede leerlas, pero las deciden otras personas.
home-decided-lately = Decisiones recientes
home-propose-something = Proponer algo
home-do-you-want = ¿Quiere que le avisemos cuando se abra una votación?
home-enter-your-address = Indique su correo
home-you-can-read-what = Puede leer lo que es público. Para votar, abra el enlace de su invitación en este navegador. Si cerró la sesión o tiene un código de recuperación, vaya a <a>Sus llaves</a>.
home-did-you-come = ¿Viene de un programa de correo? Puede que tenga su propio navegador. Copie el enlace en el navegador con el que se unió.

## invite

invite-invite-people = Invitar a personas
invite-here-only-operator = Aquí solo invita el operador.
invite-only-owners-managers = Solo invitan los titulares y los gestores.
invite-see-members = Ver los miembros
invite-invited = Personas invitadas: { $invited }.
invite-links-go-out-mail = Enlaces que se envían por correo: { $mailed }.
invite-send-each-link = Envíe cada enlace a su destinatario y a nadie más: quien lo abra se unirá con ese nombre.
invite-download-links-table = Descargar tabla de enlaces
invite-names = Nombres
invite-one-person-each = Una persona por línea. Puede añadir una dirección de correo, así: Ana López, ana@example.org
invite-list-members = O una lista de miembros
invite-excel-file-xlsx = Un archivo de Excel (.xlsx) o CSV, de hasta 20 MB.
invite-encoding = Codificación de un archivo CSV
invite-change-encoding-if-refused = Cámbiela solo si el archivo es rechazado. Después compruebe que los nombres se ven bien.
invite-check-before-you-invite = Revisar antes de invitar
invite-nobody-invited-yet = Aún no se ha invitado a nadie
invite-lines-correct-first = Líneas que debe corregir antes: { $problems }
invite-invite = Por invitar
invite-invited-before = Con invitación anterior
invite-members-already = Ya son miembros
invite-name = Nombre
invite-what-happens = Qué ocurre
invite-gets-link = Recibe un enlace
invite-link-already = Ya tiene un enlace
invite-member-already = Ya es miembro
invite-removed-gets-no-link = Se le dio de baja y no recibe enlace
invite-weight = Peso { $weight }
invite-table-shows-only = La tabla solo muestra las primeras filas.
invite-button = Invitar
invite-these-other-people = Son otras personas con el mismo nombre
invite-removed-back = Volver a invitar a quienes se dio de baja
invite-back = Volver
invite-not-joined-yet = Aún sin unirse: { $waiting }
invite-search-name = Buscar por nombre
invite-invited-by-on-asker-created = Le invitó { $asker } el { $created }.
invite-new-key-asked = El { $created }, { $asker } solicitó una llave nueva.
invite-link-works-until = El enlace funciona hasta el { $until }.
invite-link-expired = El enlace ha vencido.
invite-goes-out-mail = Se envía por correo.
invite-not-mailed-address = No se envió por correo: esta dirección ya recibió su único correo.
invite-not-mailed-todays = No se envió por correo: se agotaron los correos de hoy. Vuelva a invitar mañana a las mismas personas.
invite-not-mailed-address-not = No se envió por correo: la dirección no es válida.
invite-show-message = Mostrar el mensaje
invite-copy-message = Copiar el mensaje
invite-create-new-link = ¿Crear un enlace nuevo? El anterior dejará de funcionar.
invite-new-link = Nuevo enlace
invite-revoke-link-stops = ¿Revocar este enlace? Dejará de funcionar de inmediato.
invite-revoke = Revocar
invite-copied = Copiado.
invite-these-first-search = Son las primeras personas de { $matches }. Use la búsqueda para encontrar otras.
invite-nobody-name-waiting = No hay nadie pendiente con ese nombre.
invite-joined = Ya se unieron: { $joined }
invite-these-joined-last = Son las últimas personas que se unieron.
invite-see-all-members = Ver todos los miembros
invite-turn-javascript-page = Active JavaScript en esta página. Su navegador firma sus solicitudes, y la llave nunca sale de él.
invite-browser-does-not = Este navegador no conoce la dirección para unirse. Indíquela primero en <a>Sus llaves</a>.
invite-service-creates-links = El servicio que crea los enlaces no responde. Inténtelo de nuevo en un momento.
invite-language = Idioma de las invitaciones

## inviting

inviting-operator = el operador
invite-message =
    Hola, { $name }:

    Le invitamos a votar en { $group }. Abra este enlace en el teléfono o el equipo con el que quiera votar y elija «Unirse». El enlace es solo para usted y funciona hasta el { $until }.

    { $link }
keys-replacement-message =
    Hola, { $name }:

    Con este enlace podrá volver a votar en { $group }. Ábralo en su nuevo teléfono o equipo. Es solo para usted, y su nuevo dispositivo funcionará dos días después de que lo abra.

    { $link }

## join

join-use-recovery-code = Usar un código de recuperación
join-join = Unirse a { $cluster }
join-turn-javascript-browser = Active JavaScript para que este navegador pueda guardar su llave.
join-copy-whole-address = O copie la dirección completa de esta página y ejecute { $command }.
join-page-open-inside = Esta página está abierta dentro de { $app }
join-your-key-would = Su llave se quedaría en esta aplicación, y no podría votar con su navegador habitual. Elija <b>Abrir en el navegador</b> en el menú de la aplicación, o copie el enlace en su navegador habitual.
join-you-join = Se une como <b>{ $name }</b>.
join-you-add-device = Va a añadir este dispositivo para <b>{ $name }</b>. Podrá votar con él dentro de un día. Hasta entonces, puede rechazarlo desde su otro dispositivo.
join-link-gives-new = Este enlace da a <b>{ $name }</b> una llave nueva en lugar de una perdida. La llave funcionará dentro de dos días. Hasta entonces, puede rechazarla desde cualquiera de sus dispositivos anteriores.
join-there-no-password = No hay contraseña. Este navegador guarda una llave para usted y firma sus votos con ella.
join-somebody-else-uses = Otra persona usa también este navegador. Las dos llaves se quedan aquí, y se cambia de una a otra en <b>Sus llaves</b>. Cada persona podría entonces votar en nombre de la otra.
join-button = Unirse
join-join-here-anyway = Unirse aquí de todos modos
join-join-browser-which = Únase desde el navegador con el que vaya a votar. Una ventana privada olvida la llave, y una aplicación de correo puede tener su propio navegador.
join-recovery-code = Código de recuperación
join-recovery-code-26 = Un código de recuperación tiene 26 letras y cifras. Compruebe que las ha escrito todas.
join-code-does-not = Este código no funciona. Revise cada carácter y escriba también su identificador si figura junto al código. Un código revocado no vuelve a funcionar nunca.
join-page-cannot-find = Esta página no puede averiguar de quién es el código. Escriba el identificador que figura junto a él.
join-your-id = Su identificador
join-use-code = Usar este código
join-without-code-ask = Si no tiene código, pida un enlace nuevo a quien le invitó. Sus votos anteriores siguen siendo válidos.
join-code-right = El código es correcto.
join-code-right-but = El código es correcto, pero aún está en espera.
join-you-do-not = Ahora no lo necesita, porque este navegador tiene <a>una llave suya</a>.
join-one-moment = Un momento…
join-you-joined = Ya se ha unido.
join-your-key-wait = Su llave está en espera
join-works-from = Funciona a partir del <b>{ $from }</b>.
join-you-can-close = Puede cerrar esta página. Pasado ese momento, abra cualquier página de { $cluster } en este navegador y podrá votar.
join-delay-gives-you = La espera le da tiempo para rechazar una llave que no sea suya. Si una votación termina antes, pida a quien administra este sitio que apruebe ya su llave.
join-link-no-invitation = Este enlace no contiene una invitación. Abra el enlace completo que recibió, incluida la parte que sigue a { $code }. Si ya había pulsado «Unirse», vuelva a abrir el enlace en este navegador.
join-invitation-expired-ask = Esta invitación ha vencido. Pida otra.
join-link-expired-create = Este enlace ha vencido. Cree otro en su otro dispositivo.
join-invitation-used-already = Esta invitación ya se usó en otro navegador. Vote allí o pida otra invitación.
join-if-you-joined = Si ya se había unido, puede <a>usar su código de recuperación</a>.
join-you-could-not-join = No ha podido unirse: { $refusal }.
join-server-does-not = El servidor no responde ahora. No se ha perdido nada: inténtelo de nuevo en un momento, en este navegador.
join-clock-device-wrong = El reloj de este dispositivo está mal. Marca { $device-time }, pero lo correcto es { $true-time }. Active la fecha y la hora automáticas en los ajustes del dispositivo e inténtelo de nuevo.
join-try-again = Reintentar
join-link-made-another = Este enlace se creó para otro sitio. Avise a quien le invitó.
join-browser-too-old = Este navegador es demasiado antiguo para crear una llave. Actualícelo, o abra esta página en Chrome 137, Edge 137, Firefox 136, Safari 17 o una versión posterior.
join-browser-cannot-keep = Este navegador no puede guardar una llave. Use una ventana normal en vez de una privada y permita las cookies de este sitio. En un iPhone con el modo de aislamiento (modo hermético), excluya este sitio. Firefox necesita la versión 136 o posterior.
join-browsers-only-keep = Los navegadores solo guardan llaves para páginas con HTTPS. Pida a quien administra { $cluster } una dirección que empiece por { $code }.
join-copy-link-another-browser = Copiar el enlace para otro navegador
join-copied = Copiado.
join-browser-does-not = Este navegador no deja que las páginas copien.

## joining

joining-key = esta llave

## keys

keys-your-recovery-code = Su código de recuperación
keys-make-recovery-code = Para crear un código de recuperación, active JavaScript.
keys-server-does-not = El servidor no responde ahora. Inténtelo de nuevo en un momento.
keys-browser-no-key = Este navegador no tiene ninguna llave suya. Vaya a <a>Sus llaves</a>.
keys-making-your-code = Creando su código…
keys-you-can-vote = Ya puede votar en este navegador. Si pierde este dispositivo o elimina los datos del navegador, un código de recuperación le permite volver a votar. Si ya tiene un código, sigue funcionando.
keys-make-a-recovery-code = Crear un código de recuperación
keys-not-now = Ahora no
keys-browser-can-forget = Un navegador puede olvidar su llave, por ejemplo si pasa una semana sin entrar. Con este código podrá volver a votar. Imprímalo, anótelo o cópielo en su gestor de contraseñas.
keys-recovery-code = Código de recuperación de <b>{ $name }</b> para { $title }
keys-use-open = Para usarlo, abra <b>{ $address }</b>
keys-works-from = Funciona a partir del { $from }.
keys-whoever-code-can = Quien tenga este código puede votar en nombre de usted. Manténgalo en secreto.
keys-if-page-asks = Si la página le pide su identificador: { $agent_id }
keys-copy = Copiar
keys-print = Imprimir
keys-copied-paste-where = Copiado. Péguelo donde pueda volver a encontrarlo.
keys-i-saved-code = He guardado el código
keys-after-code-never = Después, el código no se mostrará nunca más.
keys-clock-device-wrong = El reloj de este dispositivo está mal, así que no puede iniciar sesión. Active la fecha y la hora automáticas y vuelva a cargar esta página.
keys-key-browser-does = La llave de este navegador ya no funciona. Puede que se haya revocado. Vaya a <a>Sus llaves</a>.
keys-key-lost-in-restore = El clúster se restauró a un momento en que este navegador aún no tenía su clave. Vuelva a abrir su invitación o pida una nueva.
keys-you-no-longer = Usted ya no es miembro. Para volver, pida una nueva invitación.
keys-browser-your-key = Este navegador tiene su llave, pero no pudo iniciar sesión porque el servidor no responde.
keys-your-key-does = Su llave aún no funciona.
keys-see-why = Ver por qué
keys-new-device-recovery = Un nuevo dispositivo o código de recuperación podrá votar pronto en nombre de usted. Si usted no lo añadió, <a>rechácelo</a>.
keys-browser-may-forget = Este navegador puede olvidar su llave.
keys-save-recovery-code = Guardar un código de recuperación
keys-server-does-not-answer = El servidor no responde ahora. Vuelva a cargar la página en un momento.
keys-you-take-part = Participa como <b>{ $name }</b>. Cada uno de sus dispositivos tiene su propia llave.
keys-these-pages-sign = Estas páginas firman con su archivo de llave; { $command } revoca una llave.
keys-you-new-key = Tiene una llave nueva
keys-asked-worked-if = La solicitó { $asked_by } y funciona desde el { $used_at }. Si es de usted, revoque el dispositivo que perdió. Si no es de usted, revoque la llave y avise a quien administra este sitio.
keys-i-checked-my-devices = He revisado mis dispositivos
keys-did-you-ask = ¿Solicitó una llave nueva?
keys-asked-one-you = { $asked_by } solicitó una para usted el { $asked_at }. Funcionará dos días después de que alguien abra su enlace, y entonces podrá votar en nombre de usted. Si la rechaza, ningún titular podrá solicitar otra durante 30 días.
keys-refuse-new-key = Rechazar la llave nueva
keys-browser = Este navegador
keys-device = Dispositivo
keys-from-link-which = Procede de un enlace que solicitó un titular.
keys-added = Se añadió el { $since }.
keys-key = Llave { $id }
keys-rename = Renombrar
keys-name-device = Nombre de este dispositivo
keys-save = Guardar
keys-revoke = Revocar
keys-revoke-can-never = ¿Revocar { $device }? No podrá votar nunca más. Los votos que emitió siguen siendo válidos.
keys-yes-revoke = Sí, revocar
keys-join-open-link = Para unirse, abra el enlace de su invitación en este navegador. Si se unió con otro navegador, añada este desde allí, en <b>Sus llaves</b>.
keys-you-signed-out = Ha cerrado la sesión
keys-your-key-still-browser = Su llave sigue en este navegador.
keys-sign = Iniciar sesión
keys-keys-wait = Llaves en espera
keys-if-you-did = Si usted no añadió alguna de estas llaves, rechácela.
keys-waits = En espera
keys-works-from-from = Funciona a partir del { $from }
keys-refuse = Rechazar
keys-another-device = Otro dispositivo
keys-scan-qr-code = Escanee un código QR con el otro dispositivo, o abra un enlace en él. Podrá votar con ese dispositivo dentro de un día.
keys-qr-code-link = Código QR del enlace
keys-works-10-minutes = Funciona durante 10 minutos. No se lo muestre a nadie.
keys-link-other-device = El enlace para el otro dispositivo
keys-copied = Copiado.
keys-add-device = Añadir un dispositivo
keys-you-no-recovery-code = No tiene código de recuperación.
keys-you-not-saved = Aún no ha guardado su código de recuperación.
keys-if-browser-loses = Si este navegador pierde la llave, un código en papel le permite volver a votar.
keys-you-code-if = Ya tiene un código. Si lo perdió, cree otro y revoque el anterior más arriba. Un código nuevo funciona al cabo de un día.
keys-get-recovery-code = Obtener un código de recuperación
keys-another-device-new = Otro dispositivo o un nuevo código de recuperación
keys-browser-needs-address = Para ello, el navegador necesita la dirección del servicio de registro: la parte anterior a { $code } en el enlace de cualquier invitación.
keys-address = Dirección
keys-continue = Continuar
keys-others-who-use-browser = Otras personas que usan este navegador
keys-switch = Cambiar a { $person }
keys-key-waits-browser = La llave de { $person } está en espera en este navegador.
keys-see-whether-works-yet = Ver si ya funciona
keys-whoever-can-use = Quien pueda usar este navegador puede votar en nombre de usted. Para compartirlo con otro miembro, abra aquí la invitación de esa persona o <a>use su código de recuperación</a>.
keys-sign-out = Cerrar sesión
keys-after-you-sign = Al cerrar la sesión, las páginas solo muestran lo que es público. Su llave se queda en este navegador.
keys-delete-your-key = Eliminar su llave de este navegador
keys-without-another-device = Sin otro dispositivo ni un código de recuperación, no podrá votar hasta que reciba un enlace nuevo.
keys-yes-delete-key = Sí, eliminar la llave
keys-help-lost-device = Ayudar a { $person } con un dispositivo perdido
keys-another-device-recovery = Si tiene otro dispositivo o un código de recuperación, no necesita ayuda. Si no, usted puede crear un enlace de reemplazo.
keys-whoever-opens-link = Quien abra el enlace podrá votar como { $person }.
keys-first-make-sure = Por eso, asegúrese antes de que lo pide de verdad esa persona, por ejemplo llamando a un número que usted conozca.
keys-new-device-works = El nuevo dispositivo funciona dos días después de abrirse el enlace. Hasta entonces, todos los dispositivos anteriores de esa persona muestran una advertencia y pueden rechazarlo. Todos los miembros ven que usted lo solicitó.
keys-create-replacement-link = Crear enlace de reemplazo
keys-cancel = Cancelar
keys-send-message = Envíe este mensaje a { $person }
keys-take-back-revoke = Para retirarlo, revóquelo en <a>Invitar a personas</a>.

## languages

languages-language = Idioma
page-translated-by-model = Un modelo de lenguaje ha traducido estas páginas, y ningún hablante las ha revisado. En caso de duda, <a>léalas en inglés</a>.

## letter

letter-draft-comments-subject = Nuevos comentarios en el borrador { $id }
letter-comments-subject = Nuevos comentarios en { $id }
letter-draft-suggestions-subject = Nuevas sugerencias en el borrador { $id }
letter-suggestions-subject = Nuevas sugerencias en { $id }
letter-draft-both-subject = Nuevos comentarios y sugerencias en el borrador { $id }
letter-both-subject = Nuevos comentarios y sugerencias en { $id }
letter-draft-comments-added = { $comments ->
    [one] Otras personas han añadido { $comments } comentario al borrador { $id }.
   *[other] Otras personas han añadido { $comments } comentarios al borrador { $id }.
  }
letter-comments-added = { $comments ->
    [one] Otras personas han añadido { $comments } comentario a { $id }.
   *[other] Otras personas han añadido { $comments } comentarios a { $id }.
  }
letter-draft-suggestions-added = { $suggestions ->
    [one] Otras personas han añadido { $suggestions } sugerencia al borrador { $id }.
   *[other] Otras personas han añadido { $suggestions } sugerencias al borrador { $id }.
  }
letter-suggestions-added = { $suggestions ->
    [one] Otras personas han añadido { $suggestions } sugerencia a { $id }.
   *[other] Otras personas han añadido { $suggestions } sugerencias a { $id }.
  }
letter-draft-both-added = Otras personas han añadido { $comments ->
    [one] { $comments } comentario
   *[other] { $comments } comentarios
  } y { $suggestions ->
    [one] { $suggestions } sugerencia
   *[other] { $suggestions } sugerencias
  } al borrador { $id }.
letter-both-added = Otras personas han añadido { $comments ->
    [one] { $comments } comentario
   *[other] { $comments } comentarios
  } y { $suggestions ->
    [one] { $suggestions } sugerencia
   *[other] { $suggestions } sugerencias
  } a { $id }.
letter-if-you-did = Si no esperaba este correo, ignórelo. No recibirá ningún otro.
letter-invitation-subject = Le invitamos a votar
letter-invitation =
    Le ha invitado un grupo que vota en { $site }.

    1. Para unirse, abra este enlace en el navegador con el que quiera votar. Funciona una sola vez, así que no lo reenvíe:

    { $link }

    2. Si quiere recibir un correo cuando se abra una votación, abra después este enlace en el mismo navegador:

    { $confirm }
letter-confirmation-subject = Confirme su dirección de correo
letter-confirmation =
    Alguien quiere recibir en esta dirección correos sobre las votaciones de { $site }. Si fue usted, abra este enlace y elija «Confirmar»:

    { $confirm }
letter-key-requested-subject = Alguien ha solicitado una llave nueva a nombre de usted
letter-key-requested =
    Un titular de su grupo ha solicitado una llave de reemplazo para usted. Quien reciba esa llave podrá votar en nombre de usted. Puede funcionar dentro de dos días, o antes si la aprueba un operador.

    Si perdió su dispositivo y pidió ayuda, no tiene que hacer nada. Si no es así, rechace ahora la llave en «Sus llaves», en el navegador con el que vota:

    { $keys }
letter-key-added-subject = Una llave nueva puede votar en nombre de usted
letter-key-added =
    Un nuevo dispositivo o código de recuperación ya puede votar en nombre de usted.

    Si es suyo, no tiene que hacer nada. Si no lo es, avise a quien administra { $site }, revise sus votaciones abiertas y revoque la llave en «Sus llaves»:

    { $keys }
letter-erasure-subject = Se borrarán sus textos y su dirección
letter-erasure =
    Usted, un titular de su grupo o quien administra { $site } ha ordenado borrar los textos que usted escribió. Esto suele ocurrir al cabo de siete días, y también elimina su dirección de correo.

    Entonces no recibirá correos sobre las votaciones, ni advertencias si alguien solicita una llave a nombre de usted. Si quiere seguir recibiéndolos, vuelva a indicar su dirección después:

    { $page }
letter-read-answer = Leer y responder: { $page }
letter-vote-title = Votación: { $title }
letter-you-called-meeting = Se le convoca a una asamblea de { $group }:
letter-agenda = Orden del día:
letter-read-proposals-give-proxy = Lea las propuestas o dé un poder: { $page }
letter-meeting-title = Asamblea: { $title }
letter-vote-open = Hay una votación abierta en { $group }:
letter-everybody-votes-again-round = Todos en { $group } votan de nuevo, en la ronda { $round }:
letter-read-vote = Leer y votar: { $page }
letter-reminder-title = Recordatorio: { $title }
letter-your-vote-still-missing = Aún falta su voto en { $group }:
letter-result-title = Resultado: { $title }
letter-vote-ended = Ha terminado una votación en { $group }:
letter-see-count-proof = Ver el recuento y la prueba: { $page }
letter-report-title = Informe: { $title }
letter-your-report-decision-due = Le toca presentar su informe sobre una decisión de { $group }:
letter-did-effect-you-expected = ¿Tuvo el efecto que esperaba?
letter-read-report = Leer e informar: { $page }
letter-budget-decided = El presupuesto está decidido.
letter-election-result = Resultado: { $sentences }
letter-voting-over = La votación ha terminado.
letter-footer = Cancelar la suscripción: { $unsubscribe }
letter-you-can-vote-until = Puede votar hasta el { $until }.

## live

live-show-what-new = Mostrar las novedades
live-news-about-page = Novedades de esta página
live-page-may-out-date = Puede que esta página no esté al día.
live-you-offline-server = No tiene conexión, o el servidor no responde. Se reintentará automáticamente.
live-page-out-date = Esta página no está al día.
live-restored = <b>El clúster se restauró desde una copia de seguridad</b> el { $at }. Ha vuelto al { $time }, y lo ocurrido entre esos momentos se ha perdido.

## look

look-change-look = Cambiar el aspecto
look-your-change-saved = Se ha guardado su cambio.
look-title = Título
look-name-your-group = El nombre de su grupo, en lo alto de cada página y en los correos.
look-colour = Color
look-links-buttons-like = Para enlaces y botones, por ejemplo #1d4f91. Déjelo vacío para usar el color habitual.
look-pick-colour = Elegir un color
look-footer = Pie de página
look-one-line-end = Una línea al final de cada página, por ejemplo su dirección.
look-save = Guardar
look-use-darker-colour = Usar el color más oscuro
look-logo = Logotipo
look-set-logo-run = Para poner un logotipo, ejecute { $command }.
look-choose-picture = Elegir una imagen
look-png-jpeg-webp = PNG, JPEG o WebP. Las imágenes grandes se reducen.
look-new-logo = El nuevo logotipo
look-file-not-png = Este archivo no es una imagen PNG, JPEG ni WebP. Guárdelo como PNG y vuelva a elegirlo.
look-save-logo = Guardar el logotipo
look-remove-logo = Quitar el logotipo
look-address-name = Dirección y nombre
look-address-leads-your-group = La dirección <b>{ $host }</b> lleva a su grupo.
look-operator-can-let = El operador puede hacer que una dirección propia lleve a su grupo.
look-change-name-commands = Cambiar el nombre para comandos
look-name-commands = Nombre para comandos
look-commands-programs-find = Los comandos y los programas encuentran su grupo por este nombre, así que avise a quien los use. Puede llevar letras de la A a la Z (sin ñ ni tildes), cifras y guiones, pero no espacios.
look-rename = Renombrar
look-only-owners-can = Solo los titulares pueden cambiar el aspecto de su grupo.

## mail

mail-mail-about-votes = Correos sobre votaciones
mail-page-needs-key = Esta página necesita la llave de un navegador. Ábrala en la dirección de { $cluster }, en el navegador con el que se unió.
mail-turn-javascript-page = Active JavaScript en esta página.
mail-browser-no-key = Este navegador no tiene ninguna llave suya. Abra esta página en el navegador con el que se unió.
mail-browser-does-not = Este navegador no conoce la dirección para unirse. Indíquela primero en <a>Sus llaves</a>.
mail-link-incomplete-copy = Este enlace está incompleto. Copie el enlace entero del correo y vuelva a abrirlo.
mail-your-address = ¿Es esta su dirección?
mail-mail-will-go = Allí llegarán los correos para { $person }, incluidas las advertencias sobre llaves nuevas.
mail-will-get-mail = Recibirá correos sobre las votaciones, incluidas las advertencias sobre llaves nuevas.
mail-go-only-if = Continúe solo si este enlace no se lo ha reenviado otra persona.
mail-link-sent-somebody = Este enlace se envió para otra persona. Si comparten este navegador, cambie a esa persona en <a>Sus llaves</a> y vuelva a abrir el enlace.
mail-confirm = Confirmar
mail-your-address-confirmed = Su dirección está confirmada
mail-you-get-mail = Recibe los correos en <b>{ $confirmed }</b>.
mail-look-into-your-mailbox = Revise su correo
mail-open-link-mail = Abra el enlace del correo enviado a <b>{ $pending }</b>. Hasta entonces, esa dirección no recibirá correos sobre votaciones.
mail-address-gets-only = Cada dirección recibe un solo correo de este tipo, así que mire también en la carpeta de correo no deseado. Si su grupo agotó los correos de hoy, llegará mañana. Si le invitaron por correo, use el segundo enlace de su invitación.
mail-use-mail-you-already = Use el correo que ya recibió
mail-prevent-spam-we = Para evitar el correo no deseado, no enviamos más correos a <b>{ $pending }</b> hasta que alguien responda al último.
mail-find-invitation-confirmation = Busque la invitación o la confirmación en ese buzón y abra su enlace de confirmación en este navegador. Si canceló la suscripción, abra el enlace <b>Cancelar la suscripción</b> de cualquiera de nuestros correos y elija <b>Volver a permitir correos</b>.
mail-if-all-these = Si ya no tiene ninguno de esos correos, indique otra dirección o consulte a quien administra { $cluster }.
mail-your-address-deleted = Se ha eliminado su dirección. No recibirá más correos.
mail-mail-not-turned = El correo no está activado para su grupo. Quien administra { $cluster } puede activarlo. <a>La página de inicio</a> siempre muestra sus votaciones pendientes.
mail-we-tell-you = Le avisamos cuando se abre una votación, cuando aún falta su voto, de cómo terminó una votación y cuando alguien solicita una llave a nombre de usted.
mail-mail-address = Dirección de correo
mail-other-members-owners = Los demás miembros y los titulares de su grupo no la ven.
mail-another-address-replaces = La nueva dirección sustituirá a la actual cuando la confirme.
mail-send-confirmation = Enviar confirmación
mail-delete-my-address = Eliminar mi dirección

## meeting

meeting-meeting-can-called = Se puede convocar una asamblea en cualquier momento, sin plazo de convocatoria.
meeting-notice-must-given = { $days ->
    [one] Hay que convocar con un día de antelación.
   *[other] Hay que convocar con { $days } días de antelación.
  }
meeting-there-no-quorum = No se exige cuórum: deciden los presentes.
meeting-vote-opens-only = Una votación solo se abre si los presentes y representados suman { $share } de los miembros.
meeting-vote-opens-only-if = { $members ->
    [one] Una votación solo se abre si hay al menos { $members } miembro presente o representado.
   *[other] Una votación solo se abre si hay al menos { $members } miembros presentes o representados.
  }
meeting-vote-opens-only-if-members = { $members ->
    [one] Una votación solo se abre si los presentes y representados suman { $share } de los miembros, y como mínimo { $members } miembro.
   *[other] Una votación solo se abre si los presentes y representados suman { $share } de los miembros, y como mínimo { $members } miembros.
  }
meeting-there-no-proxies = No se admiten poderes.
meeting-member-can-hold = { $most ->
    [one] Cada miembro puede recibir un poder.
   *[other] Cada miembro puede recibir { $most } poderes.
  }
meeting-votes-count-members-weights = Los votos cuentan según el peso de cada miembro.
meeting-every-member-one-vote = Cada miembro tiene un voto.
meeting-meeting-votes-only = La asamblea solo vota lo que figura en su convocatoria.
meeting-meeting-can-also = La asamblea también puede votar propuestas que no figuren en su convocatoria.
meeting-vote-ends-second = { $seconds ->
    [one] Una votación termina { $seconds } segundo después del último aviso y no se puede apelar.
   *[other] Una votación termina { $seconds } segundos después del último aviso y no se puede apelar.
  }
meeting-secret-vote-proxies = En una votación secreta, los poderes no cuentan como votos ni para el cuórum.
meeting-member-members-present = { $present ->
    [one] Al abrirse la votación había { $present } miembro presente.
   *[other] Al abrirse la votación había { $present } miembros presentes.
  }
meeting-when-voting-opened = Al abrirse la votación había { $present ->
    [one] { $present } miembro presente
   *[other] { $present } miembros presentes
  } y { $represented ->
    [one] { $represented } representado
   *[other] { $represented } representados
  } por poder.
meeting-chair = Presidencia
meeting-secretary = Secretaría
meeting-deputy-chair-if = Vicepresidencia, si lo desea
meeting-write-share-members = Escriba la proporción de los miembros así: 25 % o 1/3.
meeting-write-days-notice = Escriba el plazo de convocatoria como un número entero de días.
meeting-write-number-members = Escriba la cantidad de miembros como un número entero.
meeting-write-number-proxies = Escriba la cantidad de poderes como un número entero.
meeting-write-seconds-last = Escriba los segundos del último aviso como un número entero.
meeting-notice-can-most = El plazo de convocatoria puede ser de 365 días como máximo, y el último aviso debe durar de 15 a 600 segundos.
meeting-write-days-vote = Escriba los días de esta votación como un número entero.
meeting-rules-meetings = Reglas de las asambleas
meeting-all-members-vote = Todos los miembros votan estas reglas, que necesitan la mayoría de una decisión importante.
meeting-check-rules = Revisar las reglas
meeting-open-voting = Abrir la votación
meeting-enter-title = Escriba el título.
meeting-enter-place = Indique el lugar.
meeting-enter-day-time = Indique el día y la hora en que empieza la asamblea.
meeting-write-hours-whole-number = Escriba las horas como un número entero.
meeting-meeting-can-take = Una asamblea puede durar de 1 a 24 horas.
meeting-choose-chair = Elija quién ocupa la presidencia.
meeting-choose-secretary = Elija quién ocupa la secretaría.
meeting-officers-must-differ = Elija a una persona distinta para cada cargo.
meeting-check-meeting = Revisar la asamblea
meeting-deputy-chair = Vicepresidencia
meeting-place = Lugar: { $place }
meeting-none-can-change = Nada de esto se podrá cambiar ni borrar después. No se avisa a nadie hasta que usted convoque.
meeting-plan = Programarla
meeting-wording-takes-place-motion = Esta redacción sustituye a la moción.
meeting-most-votes-win = Gana la opción más votada. Si hay empate, se hace un sorteo.
meeting-put-meeting = Someter a la asamblea
meeting-no-notice-yet = Aún sin convocar
meeting-called = Convocada
meeting-going = En curso
meeting-over = Terminada
meeting-called-off = Desconvocada
meeting-name-changed-erased = { $name } (el nombre cambió o se borró después)
meeting-from-weight-instead = A partir de { $vote }, el peso de { $name } fue { $after } en lugar de { $before }.
meeting-from-could-vote-weight = A partir de { $vote }, { $name } podía votar, con un peso de { $weight }.
meeting-from-could-not-vote = A partir de { $vote }, { $name } no podía votar.
meeting-cancelled = { $officer } la canceló: { $reason }
meeting-committee-certified-outcome = El comité ha certificado el resultado de { $id }.
meeting-sign-minutes = Firmar el acta
meeting-amended = Esta es { $motion } con los cambios de la enmienda { $amendment }.
meeting-amendment-decides-only-wording = Esta es una enmienda a { $motion }. Solo decide la redacción.
meeting-replaced = { $copy } la ha sustituido.
meeting-not-notice-meeting = Esto no figuraba en la convocatoria de la asamblea.
meeting-lot-recorded = { $winners }: por sorteo, registrado por { $chair } y { $witness }.
meeting-recorded-lot-counts = { $chair } ha registrado un sorteo ganado por { $winners }. Contará cuando otro miembro lo confirme.
meeting-mark-replaced = Sustituida
meeting-decided-lot = Decidida por sorteo
meeting-decided = Decidida
meeting-last-call-end = { $seconds ->
    [one] Último aviso: cerrar en { $seconds } segundo
   *[other] Último aviso: cerrar en { $seconds } segundos
  }
meeting-open-vote = Abrir la votación
meeting-i-saw-lot-drawn = Presencié este sorteo
meeting-who-votes-you = ¿Quién vota en nombre de usted?
meeting-member-is-members-are-present-present = { $present ->
    [one] Hay { $present } miembro presente.
   *[other] Hay { $present } miembros presentes.
  }
meeting-present-voted = { $voted ->
    [one] Ha votado
   *[other] Han votado
  } { $voted } de { $present ->
    [one] { $present } presente.
   *[other] { $present } presentes.
  }
meeting-voting-ended-ballots = La votación ha terminado. Se están contando las papeletas.
meeting-from-until-latest = Desde el { $start } hasta el { $end } a más tardar.
meeting-go-back = Volver
meeting-chair-chair = Presidencia: { $chair }.
meeting-deputy = Vicepresidencia: { $deputy }.
meeting-secretary-secretary = Secretaría: { $secretary }.
meeting-propose-rules-meetings = Proponer reglas para las asambleas
meeting-plan-meeting = Programar una asamblea
meeting-take-numbers-from = Tome las cifras de los estatutos de su grupo.
meeting-days-notice = Plazo de convocatoria, en días
meeting-quorum-share-members = Cuórum, como proporción de los miembros
meeting-hint-share = Por ejemplo, 25 % o 1/3. Déjelo vacío si no se exige.
meeting-quorum-number-members = Cuórum, como número de miembros
meeting-leave-empty-none = Déjelo vacío si no se exige.
meeting-proxies-one-member = Poderes que puede recibir un miembro
meeting-0-there-no-proxies = Con 0, no se admiten poderes.
meeting-seconds-last-call = Segundos del último aviso
meeting-vote-stays-open = La votación sigue abierta este tiempo después de que la presidencia dé el último aviso.
meeting-votes-count-with-the-members-weights = Los votos cuentan según el peso de cada miembro
meeting-vote-only-what = Votar solo lo que figura en la convocatoria
meeting-days-voting-these-rules = Días para votar estas reglas
meeting-title = Título
meeting-label-place = Lugar
meeting-start = Inicio
meeting-time-zone = La zona horaria es { $zone }.
meeting-hours-can-take = Horas que puede durar
meeting-no-vote-possible = Después ya no se podrá votar, así que deje margen.
meeting-minutes = Acta: { $title }
meeting-meeting-ended = La asamblea terminó el { $time }.
meeting-these-minutes-not-final = Esta acta no es definitiva.
meeting-two-chair-deputy = Deben firmarla dos de estos cargos: presidencia, vicepresidencia y secretaría.
meeting-notice = Convocatoria
meeting-gave-notice = { $name } convocó la asamblea el { $time }.
meeting-none-given = No la hubo.
meeting-attendance = Asistencia
meeting-came = Llegó el { $time }.
meeting-left = Salió el { $time }.
meeting-gave-proxy = Dio un poder a { $holder }.
meeting-votes = Votaciones
meeting-there-none = No hubo ninguna.
meeting-notes = Notas
meeting-rules = Reglas
meeting-they-adopted-which = { $members ->
    [one] Se aprobaron en <a>{ $proposal }</a>, con una participación de { $voted } de { $members } miembro.
   *[other] Se aprobaron en <a>{ $proposal }</a>, con una participación de { $voted } de { $members } miembros.
  }
meeting-electors-their-weights = Los electores y sus pesos no han cambiado desde entonces.
meeting-then = Desde entonces:
meeting-there-such-change = { $count ->
    [one] En total hay { $count } cambio de este tipo.
   *[other] En total hay { $count } cambios de este tipo.
  }
meeting-signatures = Firmas
meeting-signed = Firmada por { $signer }.
meeting-digest-these-minutes = La huella de esta acta es { $digest }.
meeting-nobody-written-minutes-yet = Nadie ha redactado aún el acta.
meeting-write-minutes = Redactar el acta
meeting-change-notes = Cambiar las notas
meeting-write-what-lists = Escriba lo que no dicen las listas de arriba, por ejemplo que quien ganó no aceptó el puesto. Cualquier cambio quita las firmas.
meeting-save-draft = Guardar el borrador
meeting-print = Imprimir
meeting-save-file-check = <a>Guarde el archivo</a> para comprobarlo todo por su cuenta, con { $command }.
meeting-belongs-meeting = Esto forma parte de la asamblea <a>{ $title }</a>.
meeting-propose-amendment = Proponer una enmienda
meeting-still-missing-more = Aún sin votar: { $names } y { $unnamed } más.
meeting-still-missing = Aún sin votar: { $names }.
meeting-give-proxy = Dar un poder
meeting-another-member-can = Otro miembro puede votar en nombre de usted en <a>{ $title }</a>, una vez que acepte el poder en esa página. Si usted vota personalmente, cuenta su propia papeleta.
meeting-you-given-your = Ha dado su poder a { $holder }. En una votación ya abierta, solo puede sustituirlo la papeleta de usted.
meeting-withdraw-proxy = Retirar el poder
meeting-give-the-proxy = Dar el poder
meeting-choose-somebody = Elija a alguien.
meeting-meeting-called-off = Esta asamblea se ha desconvocado.
meeting-members-not-been = Aún no se ha convocado a los miembros. Un gestor añade las propuestas y después convoca.
meeting-meeting-over = Esta asamblea ha terminado.
meeting-minutes-button = Acta
meeting-i-am-here = Estoy aquí
meeting-count-left-out = El recuento omitió una papeleta, así que todos votan de nuevo.
meeting-your-vote-recorded = Su voto está registrado.
meeting-see = Verlo
meeting-vote = Votar
meeting-everybody-sees-count = Todos ven el recuento, así que el último aviso solo empieza cuando han votado todos los presentes.
meeting-cancel-vote = Cancelar esta votación
meeting-reason-minutes = Motivo para el acta
meeting-cancel-the-vote = Cancelar la votación
meeting-room = En la sala
meeting-last-result = Último resultado
meeting-draw-lot-room = Haga un sorteo en la sala.
meeting-who-which-won = { $seats ->
    [one] ¿Quién lo ha ganado?
   *[other] ¿Quiénes lo han ganado? Elija { $seats }.
  }
meeting-you-can-record = Solo puede registrarlo una vez, y otro miembro debe confirmarlo.
meeting-record-lot = Registrar el sorteo
meeting-you-marked-present = Usted consta como presente.
meeting-next-vote-appears = La próxima votación aparecerá aquí automáticamente.
meeting-see-next-vote = Para ver la próxima votación, vuelva a cargar esta página.
meeting-proxies = Poderes
meeting-votes-you-unless = { $holder } vota en nombre de usted, salvo que usted vote personalmente.
meeting-holder-cannot-vote = { $holder } ya no puede votar por usted. Vote usted o dé su poder a otra persona.
meeting-not-accepted-your = { $holder } aún no ha aceptado el poder que usted le dio, así que no cuenta.
meeting-asks-you-vote = { $giver } le pide que vote en su nombre en esta asamblea.
meeting-accept-proxy = Aceptar el poder
meeting-decline = Rechazarlo
meeting-you-also-vote = Usted vota también en nombre de { $giver }
meeting-give-proxy-back = Devolver el poder
meeting-agenda = Orden del día
meeting-there-nothing-vote-yet = Aún no hay nada que votar.
meeting-amendment-comes-first = Antes se vota la enmienda a este punto.
meeting-take-off-agenda = Quitar del orden del día
meeting-add-motion-election = Añadir moción o elección
meeting-give-notice = Convocar
meeting-votes-notice-names = Votaciones que figuran en la convocatoria
meeting-members-see-meeting = Los miembros ven la asamblea en su página de inicio y reciben un correo si pidieron recibirlos. La convocatoria no se puede cambiar ni borrar.
meeting-more = Más
meeting-change-withdraw-your-proxy = Cambiar o retirar su poder
meeting-page-projector = Página para proyectar
meeting-rules-meeting = Reglas de esta asamblea
meeting-ends-latest = Termina el { $ends_at } a más tardar.
meeting-leave-meeting = Salir de la asamblea
meeting-if-you-go = Si se va sin avisar, cuenta como presente.
meeting-i-leave = Me voy
meeting-end-meeting = Terminar la asamblea
meeting-has-no-chair = Ya nadie puede presidir esta asamblea. Un titular del grupo puede terminarla.
meeting-call-meeting-off = Desconvocar la asamblea
meeting-cannot-undone = Esto no se puede deshacer.
meeting-end-now = Terminarla ahora
meeting-meetings = Asambleas
meeting-meeting-members-vote = En una asamblea, los miembros votan en una misma sala, y la presidencia abre y cierra cada votación. Aún no ha habido ninguna asamblea.
meeting-earlier-meetings = Asambleas anteriores
meeting-members-adopted-them = Los miembros las aprobaron en <a>{ $adopted_by }</a>.
meeting-before-first-meeting = Antes de la primera asamblea, todos los miembros votan sus reglas: la convocatoria, el cuórum y los poderes. Las reglas entran en vigor cuando esa decisión se lleva a cabo, lo que suele tardar cuatro días.
meeting-propose-other-rules = Proponer otras reglas
meeting-propose-rules = Proponer reglas
meeting-amendment = Enmienda: solo decide la redacción
meeting-amendment-title = Enmienda: { $title }
meeting-amendment-has-passed = Se ha aprobado una enmienda. Falta votar la nueva redacción.
meeting-added-candidates = La presidencia añadió después: { $names }.
meeting-check-moved-changes = La enmienda hacía estos cambios. Compruebe que la redacción siguiente los incluye todos.
meeting-items-before = Puntos antes de las votaciones, uno por línea
meeting-items-after = Puntos después de las votaciones
meeting-lacks-quorum = No hay suficientes miembros presentes para esta votación.
meeting-lot-fell-on = El sorteo recayó en { $winners }.
meeting-move-to-new-wording = Trasladar a la nueva redacción
meeting-needs-run-off = Queda un puesto vacante, así que hace falta una segunda vuelta.
meeting-new-candidates = Nuevas candidaturas, una por línea
meeting-not-joined = Personas invitadas que no se han unido y no cuentan: { $count }.
meeting-open-at-least-until = Esta votación sigue abierta al menos hasta el { $time }.
meeting-proxy-accepted = Aceptado el { $time }.
meeting-proxy-ended = Terminó el { $time }.
meeting-proxy-waits = Un poder espera su respuesta.
meeting-put-again = Someter de nuevo
meeting-puts-again = Con esto se somete de nuevo { $earlier }.
meeting-quorum = Presentes: { $present }; representados: { $represented }; cuórum: { $needed } de { $members }.
meeting-stopped-for-good = Una votación cancelada tras un voto visible no puede someterse de nuevo en esta asamblea.
meeting-take-part-now = Ya puede participar.
meeting-too-late = La asamblea termina antes de que pueda terminar esta votación.
meeting-vote-blocks-room = Esta votación debe durar { $duration }. Mientras tanto no puede abrirse otra ni terminar la asamblea.
meeting-who-still-stands = ¿Qué candidaturas siguen? Mantenga al menos una.
meeting-too-few-for-secrecy = Una votación secreta necesita al menos { $needed } papeletas; si no, no decide nada. Presentes: { $present }.
meeting-left-without-vote = La asamblea no ha votado { $items }.
meeting-not-voted-on = No se votó
meeting-came-too-often = Ha entrado y salido demasiadas veces para constar de nuevo como presente. Aún puede votar.

## member

member-role = Rol
member-groups = Grupos
member-weight = Peso
member-reputation = Reputación
member-some-votes-weighted = { $reputation }. En algunas votaciones determina el peso del voto.
member-votes-through = Delega en
delegate-person-on-subject = { $person } para { $subject }
member-also-votes = Vota también en nombre de
member-joined = Se unió
member-invited = Le invitó
member-operator = El operador
member-new-keys = Llaves nuevas
member-asked-one = { $asker } solicitó una el { $at }.
member-id = Identificador
member-let-vote-you = Delegar su voto en { $person }
member-name = Nombre
member-name-others-see = Nombre que ven los demás
member-rename = Renombrar
member-remove-from = Quitar de { $group }
member-add-group = Añadir a un grupo
member-vote-can-limited = Una votación se puede limitar a un grupo. Un nombre nuevo crea uno: use letras de la A a la Z (sin ñ ni tildes), cifras y guiones, como equipo-huerta.
member-add = Añadir
member-change-role = Cambiar el rol
member-if-they-lose = Si pierde su dispositivo o se va
member-help-lost-device = Ayudar con un dispositivo perdido
member-only-operator-can = Solo el operador puede darle una llave nueva.
member-remove-member = Dar de baja a este miembro
member-leave-group = Salir del grupo
member-erase-texts = Borrar textos
member-erases-reasons-votes = Esto borra los motivos de los votos y de las anulaciones, las apelaciones y los informes de { $person }, al cabo de siete días y no antes de que las decisiones sean definitivas. Se conservan el nombre, los votos, las firmas y el registro de auditoría, así como las propuestas del miembro y los mensajes ya enviados.
member-text-texts-erased = { $count ->
    [one] Se borró { $count } texto.
   *[other] Se borraron { $count } textos.
  }
member-order-withdrawn = Se retiró una orden.
member-ordered-order-does = Borrado ordenado para el { $erasure }. La orden no abarca lo escrito después del { $erasure2 }.
member-keep-texts = Conservar los textos
member-erase-later-texts = Para borrar también los textos posteriores, dé una nueva orden cuando esta haya terminado. O elija «Conservar los textos» y repita la orden enseguida: los siete días empezarán de nuevo.
member-erase-all-texts = Borrar todos los textos
member-reader = Lector
member-reads-but-cannot = lee, pero no puede votar ni proponer
member-member = Miembro
member-votes-proposes = vota y propone
member-manager = Gestor
member-also-invites-people = además invita a personas y gestiona grupos
member-owner = Titular
member-also-gives-roles = además asigna roles y da de baja a miembros
member-may-not-propose = { $role }, no puede proponer
member-suspended = { $role }, en suspensión
member-no-longer-member = Ya no es miembro
member-everybody = Todos
member-there-nobody-here = Aquí no hay nadie que usted pueda ver.
member-nobody-name = Nadie tiene ese nombre.
member-does-not-work-yet = Aún no funciona.
member-added = Se añadió.
member-member-refused = El miembro la rechazó.
member-former-member = (exmiembro)
member-weights-unused = Aquí las votaciones no usan pesos, salvo que los votantes gasten créditos o lo prevean las reglas de una asamblea.
member-weights-in-categories = Solo usan pesos las votaciones de categoría { $categories }, salvo que los votantes gasten créditos o lo prevean las reglas de una asamblea.
member-you-not-voted = Usted no ha votado en estas votaciones abiertas. El cuórum no cambia.
member-they-not-voted = Esta persona no ha votado en estas votaciones abiertas. Esto no reduce el cuórum, y una votación puede terminar de inmediato si solo falta su voto.
member-this-also-ends = Esto también pone fin a lo siguiente:
member-ends-delegations = El voto en nombre de { $names }.
member-ends-office = Un cargo en la asamblea { $meeting }. Sin presidente ni suplente, un titular solo puede terminarla.
member-ends-proxies = Los poderes de { $names } para la asamblea { $meeting }.
member-ends-draft = El derecho a presentar el borrador { $draft }. Un titular o un gestor puede hacerse cargo de él.
member-ends-invitations = Invitaciones aún abiertas: { $count }.
member-their-delegate-counts = el voto de su delegado solo cuenta por esta persona si el delegado ya ha votado.
member-you-only-owner = No hay más titular que usted. Sin titular, ningún miembro podría asignar roles, dar de baja a alguien ni revisar una apelación.
member-first-open-members = Abra primero <a>Miembros</a> y nombre titular a otra persona.
member-members = Miembros
member-delegation-ended = Ha terminado una delegación
member-no-longer-votes = <b>{ $to }</b> ya no vota en nombre de usted en { $subject }. Vote personalmente o elija a otra persona.
member-hide = Ocultar
member-you-also-vote = Usted vota también en nombre de { $received }, salvo si votan personalmente.
member-who-votes-you = Quién vota en nombre de usted
member-votes-you-until = <b>{ $to }</b> vota en nombre de usted en { $subject } hasta el { $until }, salvo que usted vote personalmente.
member-votes-you-unless = <b>{ $to }</b> vota en nombre de usted en { $subject }, salvo que usted vote personalmente.
member-end = Terminar
member-search = Buscar
member-role-groups = Rol y grupos
member-show-more = Mostrar más
member-leave-the-group = ¿Salir del grupo?
member-remove = ¿Dar de baja a { $person }?
member-you-can-no = Usted ya no podrá votar, proponer ni leer nada privado, ni siquiera en las votaciones abiertas. Los votos que emitió siguen siendo válidos.
member-they-can-no = Esta persona ya no podrá votar, proponer ni leer nada privado, ni siquiera en las votaciones abiertas. Los votos que emitió siguen siendo válidos.
member-cannot-undone-come = Esto no se puede deshacer. Para volver, usted necesitará una nueva invitación.
member-cannot-undone-come-back = Esto no se puede deshacer. Para volver, esta persona necesitará una nueva invitación.
member-leave = Salir
member-remove-button = Dar de baja
member-cancel = Cancelar
member-change-the-role-of-person = ¿Cambiar el rol de { $person }?
member-take-vote-away-from = ¿Quitar el derecho a voto a { $person }?
member-make-owner = ¿Dar a { $person } el rol de titular?
member-make-manager = ¿Dar a { $person } el rol de gestor?
member-make-member = ¿Dar a { $person } el rol de miembro?
member-now = Ahora
member-afterwards = Después
member-reader-cannot-vote = Un lector no puede votar, ni siquiera en las votaciones abiertas. Los votos que emitió siguen siendo válidos. Puede devolverle el derecho a voto más adelante.
member-owner-can-also = Un titular también puede cambiarle el rol a usted y darle de baja.
member-your-own-role = Este es su propio rol. Solo otro titular o el operador puede devolvérselo.
member-take-vote-away = Quitar el derecho a voto

## minutes

minutes-voted-others = Votaron: { $voted } y otros.
minutes-voted = Votaron: { $voted }.
minutes-through-delegate = Por delegación: { $delegated }.
minutes-minutes = Acta
minutes-minutes-of-title = Acta de { $title }
minutes-decisions = Las decisiones del { $day }.
minutes-decisions-from = Las decisiones del { $first } al { $last }.
minutes-from = Desde
minutes-to = Hasta
minutes-show = Mostrar
minutes-print = Imprimir
minutes-page-does-not = Esta página no llega hasta el principio del período.
minutes-show-earlier-decisions = Mostrar decisiones anteriores
minutes-nothing-decided-time = No se decidió nada en este período.
minutes-save-files-count = Guardar los archivos para recontarlas todas por su cuenta
minutes-proposed = Propuesta por { $author } como { $id }.
minutes-closed = Cerrada el { $at }.
minutes-servers-signed-result = Los servidores han firmado el resultado como entrada de auditoría { $entry }, con el hash { $hash }.
minutes-it-is-at = Está en { $address }.

## mirror

mirror-mirror = Espejo de { $cluster }
mirror-pages = Páginas
mirror-decisions = Decisiones
mirror-about-mirror = Acerca de este espejo
mirror-read-only-copy = Esta es una copia de solo lectura.
mirror-last-updated = Se actualizó por última vez el { $at }.
mirror-not-complete-yet = Aún no está completa.
mirror-committee-last-confirmed-history = El comité confirmó su historial por última vez el { $at }.
mirror-round = Ronda { $round }.
mirror-not-last-result-proposal = Este no es el último resultado de esta propuesta.
mirror-see-last-one = Ver el último
mirror-arbiter-decided-votes = Lo decidió el árbitro, porque los votos no lo hicieron.
mirror-round-follows = Sigue la ronda { $next }.
mirror-voting-ended = La votación de { $proposal } terminó el { $closed_at }.
mirror-time-appeals-ends = El plazo para apelar termina el { $until }. Solo el clúster puede decirle si hay alguna apelación.
mirror-count-round = El recuento de la ronda { $round }
mirror-count = El recuento
mirror-nobody-voted-voting = Nadie votó, porque la votación nunca se abrió.
mirror-proposal = La propuesta
mirror-why = Por qué
mirror-proof = Prueba
mirror-committee-certified-result = El comité ha certificado este resultado.
mirror-mirror-counted-ballots = Este espejo ha vuelto a contar las papeletas y ha obtenido el mismo resultado.
mirror-you-need-not = No hace falta que confíe en el espejo: { $command } comprueba estos archivos en su propio equipo.
mirror-certificate = El certificado
mirror-all-ballots = Todas las papeletas
mirror-other-results-proposal = Otros resultados de esta propuesta
mirror-round-round = Ronda { $round }
mirror-copies-public-decisions = Copia las decisiones públicas de { $cluster }, vuelve a contar sus papeletas y compara su historial con el de otros espejos. Las votaciones abiertas y los miembros solo están en el clúster.
mirror-alarms = Alarmas
mirror-alarm = Alarma
mirror-none = Ninguna
mirror-decisions-restore-lost = Decisiones perdidas en una restauración
mirror-lost-certificate = Certificado
mirror-copy = La copia
mirror-neighbours = Vecinos
mirror-mirror-knows-no = Este espejo no conoce ningún otro, así que no puede detectar si el clúster muestra a otros un historial distinto.
mirror-mirror-only-public = Un espejo solo tiene las decisiones públicas certificadas. Las votaciones abiertas y los miembros están en el clúster.
mirror-there-nothing-here = Aquí no hay nada
mirror-closings = Cierres
mirror-last-sync-failed = Falló la última sincronización
mirror-cluster = Clúster
mirror-cluster-id = Identificador del clúster
mirror-incarnation = Encarnación
mirror-audit-entries = Entradas de auditoría
mirror-cosigned-checkpoint = Punto de control cofirmado
mirror-key-cosigner = Llave del cofirmante
mirror-closed = { $id } se cerró el { $time } con el resultado { $outcome }.
mirror-answers-audit-entry = { $entries ->
    [one] Responde y tiene { $entries } entrada de auditoría.
   *[other] Responde y tiene { $entries } entradas de auditoría.
  }
mirror-answers-no-checkpoint = Responde y no tiene punto de control.
mirror-does-not-answer = No responde.
mirror-mirror-not-counted = Este espejo aún no ha contado las papeletas.
mirror-mirror-no-room-ballots = Este espejo no tiene espacio para las papeletas.
mirror-text-due-erased = El texto está pendiente de borrarse, o la fuente de este espejo lo ha quitado.
mirror-mirrors-recount-does = El recuento de este espejo no confirma el resultado certificado.
mirror-later-result-same = Un resultado posterior de la misma ronda ha sustituido a este.
mirror-cluster-no-longer = El clúster ya no muestra esta decisión a todo el mundo.
mirror-text-erased = El texto se borró.
mirror-operator-mirror-removed-text = El operador de este espejo ha quitado el texto.

## notes

notes-cancel = Cancelar
notes-send = Enviar
notes-these-words-deleted = Estas palabras se eliminaron.
notes-show-title = Mostrar en el título
notes-show-text = Mostrar en el texto
notes-show-options = Mostrar en las opciones
notes-accepted = Aceptada
notes-rejected = Rechazada
notes-title = En el título
notes-options = En las opciones
notes-remove = Quitar:
notes-add = Añadir:
notes-accept = Aceptar
notes-reject = Rechazar
notes-reply = En respuesta a { $author }
notes-reply-button = Responder
notes-delete-everybody = ¿Eliminar esto para todos?
notes-delete = Eliminar
notes-nobody-supports-draft-yet = Nadie apoya aún el borrador.
notes-member-supports-members = { $count ->
    [one] { $count } miembro apoya el borrador: { $names }.
   *[other] { $count } miembros apoyan el borrador, entre ellos { $names }.
  }
notes-supports-support-draft = { $count ->
    [one] { $names } apoya el borrador.
   *[other] { $names } apoyan el borrador.
  }

## outcome

outcome-decided-under-appeal = Decidida, en apelación
outcome-decided = Decidida
outcome-not-open-yet = Aún sin abrir
outcome-is-open = Abierta
outcome-approved-under-appeal = Aprobada, en apelación
outcome-approved = Aprobada
outcome-arbiter = En arbitraje
outcome-stopped-review = Detenida para revisión
outcome-too-few-voted = Faltó participación
outcome-too-few-supporters = Muy pocos apoyos
outcome-no-decision = Sin decisión
outcome-never-opened = Nunca se abrió
outcome-under-appeal = { $words }, en apelación
outcome-funded = { $funded ->
    [one] Se financia { $funded } de { $options }
   *[other] Se financian { $funded } de { $options }
  }
outcome-funded-names = Se financia: { $names }.
outcome-nothing-decided = no se decide nada
outcome-vote-did-not = la votación no lo decidió, así que decide un árbitro
outcome-too-many-votes = hay demasiados votos dudosos, así que los revisa un administrador
outcome-time-over-before = el plazo terminó antes de abrirse la votación
outcome-count-left-out-votes = el recuento omitió votos
outcome-approved-first = antes se había aprobado
outcome-against-equal-tie = hay tantos votos a favor como en contra: con estas normas, en caso de empate se aprueba.
outcome-against-equal-tie-does = hay tantos votos a favor como en contra: en caso de empate no se aprueba.
outcome-no-option-majority-needs = ninguna opción tiene la mayoría necesaria
outcome-nobody-elected-no = no se elige a nadie, porque ninguna opción supera a «Ninguna de estas»
outcome-until = Hasta el { $until }
outcome-opens = Se abre el { $opens }
outcome-approved-refused = Aprobaciones: { $favour }; rechazos: { $against }.
outcome-against = { $favour } a favor, { $against } en contra.
outcome-voted = { $total ->
    [one] Votó { $total } persona.
   *[other] Votaron { $total } personas.
  }
outcome-proposed = Propuesta por { $author }
outcome-for-of-present = A favor: { $favour } de { $present } presentes; en contra: { $against }.

## outcomes

outcomes-no-decision-carried = Aún no se ha llevado a cabo ninguna decisión.
outcomes-reports-word-those = Los informes solo recogen lo que afirman sus autores.
outcomes-if-approved-action = Si una acción aprobada se ejecutó, es que terminó sin errores. Eso no dice nada de su efecto.
outcomes-only-newest-proposal = { $analysed ->
    [one] Solo se cuenta la propuesta más reciente.
   *[other] Solo se cuentan las { $analysed } propuestas más recientes.
  }
outcomes-worked = Funcionó
outcomes-ran = Se ejecutó
outcomes-failed = Falló
outcomes-no-report = Sin informe
outcomes-no-rule = Sin regla
outcomes-category = Por categoría
outcomes-heading-category = Categoría
outcomes-author = Por autor
outcomes-heading-author = Autor
outcomes-rule = Por regla
outcomes-heading-rule = Regla
parameters-title = Parámetros
parameters-none = Ninguna votación ha fijado aquí un parámetro.
parameters-name = Nombre
parameters-value = Valor
parameters-version = Versión
parameters-decided = Decidido
parameters-more = Mostrar más
outcomes-outcomes = Efectos
outcomes-reports-decisions = Los informes sobre las decisiones
outcomes-carried-out = Se llevó a cabo
outcomes-overdue = Con retraso
outcomes-overdue-reports = Informes con retraso
outcomes-due = Plazo: { $due }
outcomes-proposed = Propuesta por { $author }.
outcomes-nobody-recorded-carried-out = Nadie ha registrado que se llevara a cabo.
outcomes-how-good-forecasts = Cuánto acertaron los pronósticos

## page

page-not-accepted = Esto no se aceptó
page-there-nothing-here = Aquí no hay nada que usted pueda ver
page-if-link-brought = Si llegó aquí por un enlace, ábralo en el navegador con el que se unió.
page-deleted = Esto se eliminó
page-cluster-cannot-answer-now = El clúster no puede responder ahora
page-may-choosing-leader = Puede que esté eligiendo un líder. No se ha perdido nada.
page-too-many-requests = Ha enviado demasiadas solicitudes
page-wait-moment = Espere un momento.
page-page-cannot-shown = No se puede mostrar esta página
page-you = Para usted
page-decisions = Decisiones
page-members = Miembros
page-cluster = Clúster
page-skip-content = Saltar al contenido
page-pages = Páginas
page-your-keys = Sus llaves
page-mail = Correo
page-you-new-key = Tiene una llave nueva que solicitó { $asked_by }.
page-check-your-devices = Revise sus dispositivos
page-asked-new-key = { $asked_by } ha solicitado una llave nueva para usted. Si no la quiere, <a>rechácela</a>.
page-you-offline-node = No tiene conexión, o este nodo no responde.
page-times-utc = Las horas están en UTC.
page-times-your-time-zone = Las horas están en su zona horaria.
page-served-node = Página servida por el nodo { $node } de { $cluster }.
page-own-data = Este nodo no alcanza a ningún líder, así que solo muestra lo que tiene guardado.
page-entries-not-sent = Esta página tiene datos suyos que aún no se han enviado.

## picker

picker-members = Miembros
picker-there-nobody-choose = No hay nadie a quien elegir.
picker-nobody-you-can = Nadie a quien pueda elegir tiene ese nombre.
member-count = { $count ->
    [one] { $count } miembro
   *[other] { $count } miembros
  }
picker-these-first-member = { $all ->
    [one] Son los primeros de { $all } miembro. Use la búsqueda para encontrar otros.
   *[other] Son los primeros de { $all } miembros. Use la búsqueda para encontrar otros.
  }
picker-search = Buscar
picker-joined = Se unió el { $joined }

## problem

problem-if-browser-may = Si este es ese navegador, puede que haya olvidado su llave.
problem-use-your-recovery-code = Usar su código de recuperación

## proof

proof-no-other-servers = Aquí no hay otros servidores que comprueben los resultados.
proof-text-voted-erased = El texto que se votó está borrado, así que no se puede comparar con el resultado.
proof-answers-stay-hidden = Las respuestas siguen ocultas, así que nadie puede contarlas.
proof-about-request-title = Se refiere a la solicitud con este título
proof-about-text-shown-here = Se refiere al texto que se muestra aquí
proof-text-page = el texto de esta página
proof-outcome-page = el resultado de esta página
proof-count-page = el recuento de esta página
proof-no-proof = Sin prueba
proof-result-proven = Este resultado está probado
proof-servers-check-each = Lo han firmado los servidores que comprueban cada recuento
proof-your-computer-counted = { $ballots ->
    [one] Su equipo ha vuelto a contar la única papeleta
   *[other] Su equipo ha vuelto a contar las { $ballots } papeletas
  }
proof-names-times-list = Los nombres, las horas y la lista de votos se muestran tal como los da el servidor.
proof-result-not-proven = Este resultado no está probado
proof-does-not-match = Esto no coincide: { $why }. No confíe en el resultado y avise a quien administra { $cluster }.
proof-not-verified = Sin verificar
proof-servers-signed-result = Los servidores han firmado este resultado
proof-servers-counting-again = Los servidores están repitiendo el recuento
proof-result-not-checked = Este resultado no está comprobado
proof-check-their-signatures = Para comprobar aquí sus firmas, active JavaScript. O ejecute { $command } y { $other_command }.
proof-your-vote-counted = Su voto se contó
proof-your-browser-known = Su navegador conoce estos servidores desde que usted se unió. Comprobó sus firmas, y no volvió a contar los votos.
proof-your-browser-checked = Su navegador comprobó las firmas, pero confió en lo que dice este sitio sobre cuáles son los servidores.
proof-signed-result-does = El resultado firmado no coincide con lo que muestra esta página. No confíe en él y avise a quien administra { $cluster }.
proof-your-browser-could = Su navegador no pudo comprobar las firmas. Vuelva a cargar la página o use otro navegador.
proof-your-browser-does = Su navegador no conoce los servidores que lo firmaron. Puede que se hayan sustituido tras una avería. Pregunte a quien administra { $cluster } cómo comprobarlo.
proof-takes-longer-than = Está tardando más de lo habitual. La página sigue esperando.
proof-save-files-count = Guardar los archivos para hacer el recuento por su cuenta
proof-check-with-command = Para comprobarlos, guarde <a>el documento de génesis</a> como { $file } y ejecute:

## proposal

proposal-you-cannot-vote-now = Ahora no puede votar
proposal-round-voting-ended = Esta ronda de votación ha terminado y aún no hay resultado.
proposal-browser-no-key-yours = Este navegador no tiene ninguna llave suya
proposal-vote-open-page = Para votar, abra esta página en el navegador con el que se unió. Los programas de correo suelen tener su propio navegador: copie el enlace en el que usa usted.
proposal-you-can-read = Puede leer esto, pero no votarlo
proposal-you-reader-group = Usted tiene el rol de lector en este grupo. Un titular puede hacerle miembro con derecho a voto.
proposal-you-not-among = Usted no está entre quienes deciden esto. Quien se une con la votación ya abierta participa a partir de la siguiente.
proposal-voting-not-opened-yet = La votación aún no se ha abierto.
proposal-voting-could-not-open = No se pudo abrir la votación: { $reason }.
proposal-this-is = Esta es la { $series }.
proposal-author-chose-who-votes = El autor eligió quiénes votan esto.
proposal-if-you-delegated = Si ha delegado su voto, vote personalmente.
proposal-opens = Se abre el { $opens }.
proposal-vote-until = Puede votar hasta el { $until }.
proposal-why = Por qué
proposal-options = Opciones
proposal-your-vote-recorded = Su voto está registrado
proposal-final = Es definitivo.
proposal-you-can-change = Puede cambiarlo hasta que termine la votación.
proposal-voting-waits-you = <b>Solo falta su voto:</b> todos los demás han votado o están representados.
proposal-change-your-vote = Cambiar su voto
proposal-show-exact-reason = Mostrar el motivo exacto
proposal-how-decided = Cómo se decide
proposal-your-signature-valid = Su firma solo vale para este texto y estas reglas, exactamente.
proposal-show-them-word-word = Mostrarlos palabra por palabra

## propose

propose-who-decides = ¿Quién decide?
propose-draft-already-submitted = Este borrador ya se presentó como { $id }.
propose-only-owner-can = Solo su titular puede presentar este borrador, en el navegador con el que se unió.
propose-elect = { $title }: elegir a { $name }
propose-one-candidate-people = Con una sola candidatura, se vota a favor o en contra. Eso es lo que pregunta ahora el formulario. Revise el título, o elija otro tipo de respuesta y añada una segunda opción.
propose-your-proposal-cannot = Ahora no se puede comprobar su propuesta. Todo lo que escribió sigue aquí; inténtelo de nuevo en un momento.
propose-amount = Importe ({ $name })
propose-enter-amount-whole = Escriba el importe de { $name } como un número entero mayor que 0, por ejemplo 1500.
propose-amount-name-amount = Importe ({ $name }): { $amount }
propose-run-off = Segunda vuelta: { $title }
propose-enter-title = Escriba un título.
propose-title-character-characters-shorten = { $found ->
    [one] El título tiene { $found } carácter. Acórtelo a { $title_chars_max }.
   *[other] El título tiene { $found } caracteres. Acórtelo a { $title_chars_max }.
  }
propose-write-time-until = Escriba el plazo para el informe como un número de días, por ejemplo 180.
propose-give-least-two-options = Indique al menos dos opciones.
propose-give-most-options = Indique { $options_max } opciones como máximo.
propose-line-options-repeats = La línea { $number } de las opciones repite «{ $name }».
propose-only-vote-which = Solo una votación en la que se eligen opciones puede exigir esa mayoría.
propose-write-how-many = Escriba cuántas puede elegir cada votante con un número de 1 a { $options }, que es el número de opciones.
propose-write-how-many-elected = Escriba cuántos puestos se cubren con un número de 1 a { $options }, que es el número de opciones.
propose-line-options-no = La línea { $number } de las opciones, «{ $line }», no tiene nombre. Escríbalo antes del costo, así: «Árboles: 1500».
propose-line-options-needs = La línea { $number } de las opciones, «{ $line }», necesita un costo al final: un número entero mayor que 0, sin decimales, así: «Árboles: 1500».
propose-give-short-currency = Indique la moneda de forma breve, como € o MXN.
propose-enter-budget-whole = Escriba el presupuesto como un número entero mayor que 0, por ejemplo 5000.
propose-some-sums-others = Unos importes están en { $currency } y otros en { $other }. Use una sola moneda.
propose-line-options-costs = La línea { $number } de las opciones cuesta { $amount }, más que todo el presupuesto.
propose-must-after-voting-opens = { $event } debe ser posterior a la apertura de la votación.
propose-must-future = { $event } debe estar en el futuro.
propose-enter-day-time = Indique el día y la hora en que se abre la votación.
propose-time-when-voting-opens = El momento en que se abre la votación
propose-enter-day-time-when = Indique el día y la hora en que termina la votación.
propose-time-when-voting-ends = El momento en que termina la votación
propose-choose-most-members-groups = Elija { $chosen_max } miembros o grupos como máximo.
propose-you-chosen-members = Ha elegido miembros por su nombre y también de otra forma. Use una sola forma.
propose-vote-between-options = Una votación entre opciones es siempre ordinaria. Use «A favor o en contra» en su lugar.
propose-write-how-many-must = Escriba cuántas personas deben votar así: 4, 50 % o 2/3.
propose-write-rounds-number = Escriba las rondas como un número, por ejemplo 2.
propose-write-share-votes = Escriba la proporción de votos necesaria así: 75 % o 2/3.
propose-vote-counted-way = Una votación con este tipo de recuento no puede ser secreta. Puede ocultar las respuestas hasta que termine.
propose-write-how-much = Escriba cuánto cuenta un voto no emitido así: 1/10 o 10 %.
propose-write-how-long = Escriba cuánto tiempo debe mantener la mayoría necesaria: en días, por ejemplo 7, o en horas, por ejemplo 12h.
propose-voting-must-last = La votación debe durar más que el tiempo que hay que mantener la mayoría necesaria.
propose-people-must-see = Debe verse si tiene la mayoría necesaria, así que las respuestas no se pueden ocultar.
propose-write-how-often = Escriba cada cuánto se repite la votación con un número, por ejemplo 2.
propose-say-how-often = Indique cada cuánto se repite la votación.
propose-number-votes-must = El número de votaciones debe estar entre 2 y { $repeats_max }.
propose-enter-day-time-when-votes = Indique el día y la hora en que la votación deja de repetirse.
propose-time-when-votes-stop = El momento en que la votación deja de repetirse
propose-give-either-number = Indique el número de votaciones o el momento en que dejan de repetirse, pero no ambos.
propose-vote-repeats-cannot = Una votación que se repite no puede terminar en una fecha fija. Elija cuántos días dura.
propose-secret-vote-cannot-repeat = Una votación secreta no puede repetirse.
propose-computer = la de este equipo
propose-present = (actualmente, { $needed } de { $electors })
propose-present-can-vote = Actualmente { $size ->
    [one] puede votar { $size } persona
   *[other] pueden votar { $size } personas
  }. Escriba un número de 1 a { $size } o una proporción, como 50 %.
propose-too-few-for-secrecy = Pueden votar muy pocos para una votación secreta: { $size }, y hacen falta { $needed }.
propose-write-how-many-must-vote = Escriba cuántas personas deben votar como una proporción, por ejemplo 50 % o 2/3.
propose-you-can-only = Solo puede exigir más votantes de los que exigen las reglas. Escriba al menos { $people } (número de personas) o { $percent } %, o déjelo vacío.
propose-you-can-only-ask = Solo puede exigir más votantes de los que exigen las reglas. Escriba al menos { $percent } %, o déjelo vacío.
propose-you-can-only-ask-larger = Solo puede exigir una proporción mayor que la de las reglas, que es { $share }.
propose-vote = Una votación
propose-a-vote-category = Una votación de categoría { $category }
propose-only-one-round = { $vote } tiene una sola ronda. Deje vacío el número de rondas.
propose-most-round-rounds = { $allowed ->
    [one] { $vote } tiene como máximo { $allowed } ronda.
   *[other] { $vote } tiene como máximo { $allowed } rondas.
  }
propose-lasts-least = { $vote } dura al menos { $least_s }.
propose-round-rounds-lasts-least = { $rounds ->
    [one] { $vote } con { $rounds } ronda dura al menos { $least_s }.
   *[other] { $vote } con { $rounds } rondas dura al menos { $least_s }.
  }
propose-lasts-most = { $vote } dura como máximo { $voting_period_max_s }.
propose-options = Opciones
propose-one-option-each-line = Una opción por línea.
propose-write-cost-end = Escriba el costo al final de cada línea, así: «Árboles: 1500».
propose-title = Título
propose-text = Texto
propose-you-can-use = Puede usar **negrita**, *cursiva*, ## títulos, - listas y [palabras](https://dirección).
propose-submit-your-draft = Presente su borrador
propose-choose-other-settings = Elija aquí los demás ajustes. Para cambiar el título, el texto o las opciones, <a>vuelva al borrador</a>.
propose-amend-motion = Enmendar la moción
propose-write-whole-motion = Escriba la moción entera tal como debe quedar. La asamblea votará primero esta redacción.
propose-what-do-you = ¿Qué quiere decidir?
propose-meeting-whose-chair = Esto es para <a>una asamblea</a>, cuya presidencia abre y cierra la votación.
propose-there-problem = Hay un problema
propose-you-not-signed = No ha iniciado sesión. Para proponer algo, use el navegador con el que se unió o vaya a <a>Sus llaves</a>.
propose-you-can-read = En este grupo puede leer, pero no proponer. Un titular puede cambiarle el rol.
propose-run-off-between = Esta es una segunda vuelta entre las opciones más votadas de <a>{ $original }</a>.
propose-copy-without-votes = Esta es una copia de <a>{ $original }</a>, sin sus votos.
propose-look-over-times-settings = Revise los plazos y los ajustes.
propose-draft-options-vote = El borrador tiene opciones. Una votación a favor o en contra las omite.
propose-budget = Presupuesto
propose-currency = Moneda
propose-like-chf-you = Por ejemplo, € o MXN. Puede dejarlo vacío.
propose-how-many-elected = ¿Cuántos puestos se cubren?
propose-leave-empty-single-winner = Déjelo vacío si gana una sola opción.
propose-how-many-can = ¿Cuántas puede elegir cada votante?
propose-leave-empty-no-limit = Déjelo vacío si no hay límite.
propose-raise-shares-spend = Aumentar las partes para gastar lo que sobre
propose-what-if-options-tied = ¿Qué pasa si hay empate?
propose-if-tie-decides = Si un empate no decide nada, puede celebrar una segunda vuelta.
propose-add-none-these = Añadir «Ninguna de estas». Si gana, el puesto queda vacante.
propose-what-does-need-win = ¿Qué necesita para ganar?
propose-what-does-option = ¿Qué necesita una opción para ganar?
propose-if-none-you = Si ninguna lo consigue, puede celebrar una segunda vuelta.
propose-large-amount-needs = Un importe alto exige una mayoría más amplia. Déjelo vacío si no hay importe.
propose-who-sees-answers = ¿Quién ve las respuestas?
propose-let-only-some = Que decidan solo algunos miembros
propose-choose-members-name = Elija miembros por su nombre, o elija grupos. Si no elige a nadie, deciden todos.
propose-all-members-kind = O todos los miembros de un tipo
propose-whole-groups = O grupos enteros
propose-only-people-no-programs = Solo personas, sin programas
propose-more-settings = Más ajustes
propose-when-does-voting-open = ¿Cuándo se abre la votación?
propose-everybody-can-always = Todos pueden ver siempre quién ha votado.
propose-server-does-not = Este servidor no permite votaciones secretas. Pida a su operador que las permita.
propose-secret-votes-need = Las votaciones secretas necesitan un comité, y este servidor no lo tiene. Pídaselo a su operador.
propose-what-does-need-pass = ¿Qué necesita para aprobarse?
propose-share-votes-needs = Proporción de votos necesaria
propose-hint-threshold = Por ejemplo, 80 % o 4/5. Déjelo vacío para usar la regla habitual.
propose-how-rankings-counted = ¿Cómo se cuentan las preferencias?
propose-how-important = ¿Qué importancia tiene?
propose-more-important-decision = Una decisión más importante exige una mayoría más amplia.
propose-how-many-must-vote = ¿Cuántas personas deben votar?
propose-like-4-people = Por ejemplo, 4, 50 % o 2/3. Déjelo vacío para usar la regla habitual.
propose-how-much-does = ¿Cuánto cuenta en contra un voto no emitido?
propose-like-1-10 = Por ejemplo, 1/10 (de un voto). Así, con poca participación hace falta una mayoría más amplia.
propose-approve-early-once = Aprobarla antes si mantiene la mayoría necesaria durante
propose-like-7-days = En días, por ejemplo 7. Hasta entonces, se puede cambiar el voto.
propose-how-many-rounds-most = ¿Cuántas rondas como máximo?
propose-after-round-without = Tras una ronda sin decisión, se vota de nuevo.
propose-repeat-vote = Repetir esta votación
propose-repeat-every = Repetir cada
propose-unit = Unidad
propose-after-days-weeks = Con días, semanas o meses, cada votación se abre a la misma hora (zona horaria: { $zone }).
propose-number-votes-all = Número total de votaciones
propose-votes-stop = O repetir hasta
propose-why-do-you-propose = ¿Por qué lo propone?
propose-what-effect-do = ¿Qué efecto espera?
propose-like-no-leaks-winter = Por ejemplo, «Sin goteras este invierno».
propose-report-effect-after = Informar del efecto al cabo de
propose-like-180-days = En días desde el final de la votación, por ejemplo 180.
propose-check-before-you-open = Revisar antes de abrir
propose-write-others-first = Redactarla antes con otros

## questions

questions-nobody-can-comment = Nadie puede comentar durante una votación oculta o secreta, porque un comentario podría revelar una respuesta.
questions-comments-can-added = Solo se puede comentar mientras una propuesta está en revisión o en votación.
questions-questions-answers = Preguntas y respuestas
questions-proposal-written-draft = Esta propuesta se redactó en <a>un borrador</a>.
questions-read-comment-all-comments = { $count ->
    [one] Leer el comentario
   *[other] Leer los { $count } comentarios
  }
questions-ask-answer-question = Preguntar o responder
questions-read-comments = Leer los comentarios
questions-ask-question = Hacer una pregunta
questions-questions-about = Preguntas sobre { $title }
questions-nobody-asked-anything = Nadie ha preguntado nada.
questions-your-question-answer = Su pregunta o respuesta
questions-not-signed = Sin firmar.
questions-comments-not-part = Los comentarios no forman parte de la propuesta y no se votan. Solo los ven los miembros de su grupo.

## refusal

refusal-unknown-proposal = esa propuesta no existe
refusal-unknown-member = ese miembro no existe
refusal-not-in-electorate = usted no estaba entre los votantes cuando se abrió la votación
refusal-voter-removed = usted ya no es miembro, así que no puede votar
refusal-below-awareness-floor = su nivel de conciencia declarado es demasiado bajo para esta votación
refusal-voter-suspended = una decisión le ha suspendido, así que no puede votar
refusal-voter-not-named = esta propuesta nombra a sus votantes, y usted no está entre ellos
refusal-voter-filtered-out = esta votación es solo para ciertos grupos o tipos de miembros, y usted no está entre ellos
refusal-voter-not-attested = solo podrá votar cuando el servicio de registro haya confirmado su llave
refusal-voter-joined-later = usted se unió con la votación ya abierta; podrá participar en las siguientes
refusal-voter-not-decider = esta propuesta afecta a todos los espacios, y usted no está entre quienes deciden sobre eso
refusal-key-too-new = esta propuesta afecta a todos los espacios, y otra persona le dio esta llave hace menos de siete días
refusal-key-cannot-replace = usted ya votó en esta votación secreta, y no puede cambiar su voto con una llave que otra persona le dio durante la votación
refusal-voter-left-group = usted ya no está en ninguno de los grupos a los que se dirige esta solicitud
refusal-already-voted = usted ya votó en esta ronda
refusal-newer-vote-counts = ya cuenta un voto suyo más reciente; revise el reloj de este dispositivo y vote de nuevo
refusal-voting-not-open = la votación aún no se ha abierto
refusal-voting-opens-later = la votación se abre el { $time }
refusal-voting-closed = la votación ha terminado
refusal-invalid-choice = esta respuesta no es posible en esta votación
refusal-nothing-chosen = elija al menos una opción o absténgase
refusal-equal-ranks = asigne cada posición a una sola opción
refusal-credits-on-both-sides = gaste sus créditos en una sola postura: a favor o en contra
refusal-too-many-credits = { $credits ->
    [one] tiene { $credits } crédito y no puede gastar { $spent }
   *[other] tiene { $credits } créditos y no puede gastar { $spent }
  }
refusal-vote-is-secret = esta votación es secreta, y su papeleta no estaba cifrada; vuelva a cargar la página
refusal-too-many-replacements = { $max ->
    [one] en una votación secreta, puede cambiar su voto una vez como máximo
   *[other] en una votación secreta, puede cambiar su voto { $max } veces como máximo
  }
refusal-no-room-for-reasons = el espacio no tiene más capacidad; vote con un motivo más corto o pida más capacidad a un operador
refusal-ballots-deleted = las papeletas de esta votación se eliminaron
refusal-signed-other-content = lo que usted firmó ya no coincide; vuelva a cargar la página
refusal-wrong-clock = la firma es demasiado antigua o demasiado reciente; revise el reloj de este dispositivo e inténtelo de nuevo
refusal-bad-signature = la firma no es válida
refusal-key-not-yours = esta llave no es suya, o ya no es válida
refusal-key-in-use = esta llave ya pertenece a un miembro
refusal-too-many-keys = { $max ->
    [one] un miembro puede tener { $max } llave como máximo; revoque una que ya no se use
   *[other] un miembro puede tener { $max } llaves como máximo; revoque una que ya no se use
  }
refusal-too-many-former-keys = este miembro ha tenido demasiadas llaves; pida ayuda a un administrador
refusal-unknown-key = el miembro no tiene esa llave
refusal-last-key = es la última llave del miembro, así que no se puede revocar
refusal-key-not-given = solo puede rechazar una llave que otra persona le haya dado en los últimos siete días
refusal-key-cannot-refuse = solo puede rechazar una llave nueva con una llave que ya tuviera antes
refusal-may-not-change-key = no tiene permiso para cambiar las llaves de este miembro
refusal-text-too-long = { $field }: el texto es demasiado largo; su longitud es { $found } y el límite es { $max }
refusal-wrong-length = { $field }: la longitud debe estar entre 1 y { $max }
refusal-not-one-line = { $field }: escriba una sola línea de texto, sin caracteres especiales
refusal-out-of-range = { $field }: elija un valor entre { $least } y { $most }
refusal-field-required = las reglas exigen un valor para { $field }
refusal-not-a-name = un nombre puede tener de 1 a 64 caracteres: letras de la A a la Z (sin ñ ni tildes), cifras y los signos . _ : -, y debe empezar por una letra o una cifra
refusal-time-passed = ese momento ya pasó
refusal-opens-too-late = la votación debe abrirse a más tardar el { $latest }
refusal-deadline-out-of-range = la votación debe terminar entre el { $earliest } y el { $latest }
refusal-period-out-of-range = la votación debe durar entre { $least_s } y { $most_s }
refusal-too-many-rounds = { $max ->
    [one] esta votación puede tener { $max } ronda como máximo
   *[other] esta votación puede tener { $max } rondas como máximo
  }
refusal-option-count = { $max ->
    [one] una votación entre opciones necesita de 2 a { $max } opción
   *[other] una votación entre opciones necesita de 2 a { $max } opciones
  }
refusal-option-twice = hay una opción repetida
refusal-threshold-too-low = la mayoría debe ser de más de la mitad de los votos
refusal-threshold-below-rules = este tipo de propuesta necesita una mayoría de al menos { $least }
refusal-quorum-below-rules = las reglas exigen un cuórum de al menos { $least }, y una propuesta solo puede aumentarlo
refusal-method-too-weak = una propuesta de esta importancia necesita el tipo de recuento habitual
refusal-options-too-important = una votación entre opciones no puede tener esta importancia; elijan primero la opción en una votación ordinaria y después voten a favor o en contra de ella
refusal-tier-not-met = este importe necesita una mayoría más amplia o más aprobaciones de las que pide la propuesta
refusal-too-few-voters = { $min ->
    [one] esta votación necesita al menos { $min } votante, pero solo tiene { $found }
   *[other] esta votación necesita al menos { $min } votantes, pero solo tiene { $found }
  }
refusal-too-many-voters = { $max ->
    [one] una propuesta puede tener { $max } votante como máximo
   *[other] una propuesta puede tener { $max } votantes como máximo
  }
refusal-elector-not-attested = { $member } solo podrá votar cuando el servicio de registro haya confirmado su llave
refusal-empty-group = no hay nadie en el grupo { $group }
refusal-nobody-has-power = ningún votante tiene un voto con peso
refusal-repeats-with-deadline = una votación que se repite necesita una duración en vez de un final fijo
refusal-repeats-without-end = { $max ->
    [one] una votación que se repite debe celebrarse de 2 a { $max } vez
   *[other] una votación que se repite debe celebrarse de 2 a { $max } veces
  }
refusal-repeats-too-soon = cada votación debe terminar antes de que se abra la siguiente
refusal-secret-not-allowed = aquí no se permiten votaciones secretas
refusal-secret-not-ready = por ahora el comité no puede celebrar una votación secreta
refusal-secret-method = una votación secreta no admite este tipo de recuento
refusal-secret-repeats = una votación que se repite no puede ser secreta
refusal-secret-rounds = una votación secreta tiene una sola ronda
refusal-secret-against-rules = las reglas de este espacio no son compatibles con una votación secreta
refusal-too-many-open = { $max ->
    [one] puede tener { $max } propuesta abierta como máximo; espere a que termine
   *[other] puede tener { $max } propuestas abiertas como máximo; espere a que termine alguna
  }
refusal-may-not-propose = por ahora no tiene permiso para hacer propuestas
refusal-not-your-proposal = no tiene permiso para hacer esto con la propuesta de otra persona
refusal-vote-of-electors = esta votación ya pertenece a quienes votan; solo un gestor o un administrador puede cancelarla
refusal-wrong-status = esto no es posible en el estado actual de la propuesta; vuelva a cargar la página
refusal-too-early = esto es posible a partir del { $time }
refusal-too-late = esto era posible hasta el { $time }
refusal-not-certified = el comité aún no ha confirmado el resultado; inténtelo de nuevo en un momento
refusal-already-appealed = usted ya apeló esta decisión
refusal-too-many-appeals = { $max ->
    [one] ya ha apelado { $max } votante, y la revisión está en curso
   *[other] ya han apelado { $max } votantes, y la revisión está en curso
  }
refusal-may-not-appeal = solo los votantes de una propuesta pueden apelarla
refusal-may-not-review = solo los revisores y los administradores pueden resolver una apelación
refusal-delegation-to-self = no puede delegar en su propia persona
refusal-delegation-circle = su voto volvería a usted o se delegaría demasiadas veces; delegue en otra persona
refusal-delegation-too-long = { $max ->
    [one] los votos se delegarían más de una vez; delegue en alguien que vote
   *[other] los votos se delegarían más de { $max } veces; delegue en alguien que vote
  }
refusal-member-exists = el identificador { $member } ya está en uso
refusal-member-removed = { $member } ya no es miembro
refusal-readers-may-not = aquí solo puede leer; un titular del espacio puede darle otro rol
refusal-may-not-change-members = no tiene permiso para añadir ni dar de baja a este miembro
refusal-may-not-give-roles = solo los titulares del espacio pueden asignar roles
refusal-may-not-change-groups = solo los gestores y los titulares del espacio pueden cambiar los grupos
refusal-group-of-rule = solo los titulares pueden cambiar el grupo { $group }, porque figura en una regla de aprobación
refusal-too-many-groups = { $max ->
    [one] un miembro puede estar en { $max } grupo como máximo
   *[other] un miembro puede estar en { $max } grupos como máximo
  }
refusal-may-not-rename = solo el propio miembro y los titulares del espacio pueden cambiar este nombre
refusal-space-limit = el espacio ha alcanzado uno de sus límites; un operador puede ampliarlo
refusal-space-closed = el espacio está cerrado, porque se va a eliminar
refusal-forbidden = no tiene permiso para hacer esto
refusal-may-not-change-look = solo los operadores y los titulares del espacio pueden cambiar su aspecto
refusal-not-a-colour = este color no es válido
refusal-colour-too-pale = el texto en este color es demasiado claro para leerlo; use uno más oscuro, como { $colour }
refusal-logo-format = el logotipo debe ser una imagen PNG, JPEG o WebP
refusal-logo-animated = el logotipo no puede ser animado
refusal-logo-too-large = el logotipo es demasiado grande; redúzcalo
refusal-draft-not-found = esto ya no existe, o no tiene permiso para verlo
refusal-draft-deleted = esto se eliminó
refusal-draft-forbidden = no tiene permiso para hacer este cambio
refusal-key-unknown-after-restore = el clúster no conoce esta clave; una restauración perdió las claves añadidas entre { $returned_to } y { $at }
refusal-draft-too-large = { $found ->
    [one] es demasiado largo; ocuparía { $found } byte y el límite es { $max }
   *[other] es demasiado largo; ocuparía { $found } bytes y el límite es { $max }
  }
refusal-draft-full = no cabe más, porque se alcanzó el límite de { $max }
refusal-draft-version-unknown = sus últimos cambios aún no han llegado aquí; conserve su texto e inténtelo de nuevo
refusal-draft-submitted = el borrador ya es una propuesta y no se puede cambiar
refusal-too-many-drafts = { $max ->
    [one] puede ser titular de { $max } borrador como máximo; preséntelo o elimínelo
   *[other] puede ser titular de { $max } borradores como máximo; presente o elimine alguno
  }
refusal-may-not-write = aquí puede leer, pero no escribir
refusal-comments-paused = nadie puede comentar durante una votación oculta o secreta
refusal-comments-closed = esta propuesta no admite comentarios ahora
refusal-search-empty = no hay ninguna palabra que buscar
refusal-search-too-long = la búsqueda es demasiado larga; use menos palabras
refusal-meeting-may-not-take-part = solo los miembros con derecho a voto pueden participar en una asamblea
refusal-meeting-may-not-call = solo los gestores y los titulares pueden convocar una asamblea
refusal-meeting-may-not-preside = solo la presidencia y la vicepresidencia pueden hacer esto
refusal-meeting-may-not-keep-minutes = solo la presidencia, la vicepresidencia y la secretaría pueden redactar o firmar el acta
refusal-meeting-unknown = esa asamblea no existe en su espacio
refusal-meeting-no-rules = los miembros aún no han aprobado reglas para las asambleas
refusal-meeting-rules-changed = los miembros cambiaron las reglas después de programarse esta asamblea; prográmela de nuevo
refusal-meeting-rules-not-alone = las reglas de las asambleas deben ser el único contenido de su propuesta
refusal-meeting-planned = esta asamblea ya está programada
refusal-meeting-length = una asamblea debe terminar después de empezar, y durar un día como máximo
refusal-meeting-too-far-ahead = una asamblea se puede programar con un año de antelación como máximo
refusal-meeting-same-officer = la presidencia, la vicepresidencia y la secretaría deben recaer en miembros distintos
refusal-meeting-no-voter = { $member } no es un miembro con derecho a voto
refusal-meeting-short-notice = { $days ->
    [one] las reglas exigen convocar con { $days } día de antelación, así que la asamblea no puede empezar antes del { $earliest }
   *[other] las reglas exigen convocar con { $days } días de antelación, así que la asamblea no puede empezar antes del { $earliest }
  }
refusal-meeting-noticed = esta asamblea ya está convocada
refusal-meeting-not-noticed = nadie ha convocado esta asamblea
refusal-meeting-not-an-item = el orden del día solo puede incluir propuestas para esta asamblea cuya votación no se haya abierto
refusal-meeting-over = la asamblea ha terminado
refusal-meeting-not-over = la asamblea aún no ha terminado; termínela primero
refusal-meeting-full = la asamblea no admite más elementos de este tipo, porque se alcanzó el límite de { $max }
refusal-meeting-no-proxies = las reglas de las asambleas no admiten poderes
refusal-meeting-own-proxy = no puede dar un poder a su propia persona
refusal-meeting-holds-proxy = usted ha recibido un poder y no puede traspasarlo; devuélvalo primero
refusal-meeting-gave-proxy = usted ha dado un poder y no puede recibir otro; retire primero el suyo
refusal-meeting-no-proxy = { $member } no le ha dado un poder para esta asamblea
refusal-meeting-too-many-proxies = { $max ->
    [one] según las reglas, un miembro puede recibir { $max } poder como máximo
   *[other] según las reglas, un miembro puede recibir { $max } poderes como máximo
  }
refusal-meeting-unfit-setting = una votación de una asamblea no puede tener este ajuste: { $setting }
refusal-meeting-deadline = la votación debe terminar a la hora límite de la asamblea, el { $time }
refusal-meeting-same-text = { $proposal } tiene el mismo texto o es una copia de él, y una asamblea vota cada texto una sola vez
refusal-meeting-foreign-proposal = { $proposal } no es una propuesta para esta asamblea
refusal-meeting-not-on-agenda = las reglas solo permiten las votaciones que figuran en la convocatoria
refusal-meeting-chair-opens = solo la presidencia o la vicepresidencia pueden abrir una votación de una asamblea
refusal-meeting-chair-cancels = solo la presidencia o la vicepresidencia pueden cancelar una votación de una asamblea
refusal-meeting-vote-running = { $proposal } aún no tiene resultado
refusal-meeting-no-quorum = { $found ->
    [one] hay { $found } miembro presente o representado, y el cuórum es de { $needed }
   *[other] hay { $found } miembros presentes o representados, y el cuórum es de { $needed }
  }
refusal-meeting-no-time-left = esta votación debe durar { $period_s }, y la asamblea termina antes
refusal-meeting-unsigned = la asamblea se programó antes de que hubiera un comité, que no puede comprobarla; prográmela de nuevo
refusal-meeting-round-not-open = esta ronda de votación no está abierta
refusal-meeting-last-call-begun = el último aviso ya empezó y no se puede repetir ni retirar
refusal-meeting-visible-answers = todos ven el recuento de esta votación, así que termina cuando han votado todos los presentes
refusal-meeting-needs-reason = alguien ya ha votado, así que el acta necesita un motivo
refusal-meeting-not-amendable = { $proposal } no se puede enmendar, porque no es una moción pendiente de votarse a favor o en contra
refusal-meeting-other-settings = esta propuesta debe tener el método de votación, el cuórum y los ajustes de { $proposal }
refusal-meeting-amendment-not-passed = { $proposal } no se ha aprobado como enmienda a esta moción
refusal-meeting-other-wording = esta propuesta debe tener exactamente la redacción de { $proposal }
refusal-meeting-amended = { $proposal } enmienda esta moción; sométala primero a votación y, si se aprueba, someta la moción enmendada
refusal-meeting-other-candidates = esta propuesta debe tener los textos de { $proposal }, y solo candidaturas que sigan en ella
refusal-meeting-unsigned-copy = la presidencia debe firmar esta propuesta
refusal-meeting-no-tie = { $proposal } no terminó en un empate sin resolver
refusal-meeting-lot-options = el sorteo debe designar { $count } de las opciones empatadas
refusal-meeting-lot-recorded = el sorteo de esta votación ya se registró
refusal-meeting-lot-witness = otro miembro presente debe confirmar el mismo sorteo
refusal-meeting-minutes-signed = el acta está firmada y no se puede cambiar
refusal-meeting-other-draft = este no es el borrador más reciente del acta; vuelva a leerla
refusal-meeting-misplaced-entry = la entrada no corresponde a este lugar del registro de la asamblea
refusal-meeting-only-wording = esta enmienda solo decidió la redacción de { $proposal }, así que no hay nada que llevar a cabo
refusal-busy = hay demasiadas solicitudes; espere un momento e inténtelo de nuevo
refusal-no-leader = el clúster no puede responder ahora; inténtelo de nuevo en un momento
refusal-outcome-unknown = no es seguro que esto haya llegado; envíelo de nuevo, porque nada se hace dos veces
refusal-ballot-held = su voto aún no está registrado, pero puede que llegue a contar; envíelo de nuevo para saberlo
refusal-field-title = título
refusal-field-description = descripción
refusal-field-reason = motivo
refusal-field-name = nombre
refusal-field-report = informe
refusal-field-agenda = orden del día
refusal-meeting-overtaken = la enmienda { $proposal } ya ha cambiado la redacción. Someta de nuevo la moción y traslade esta enmienda a la nueva redacción
refusal-meeting-count-seen = la votación { $proposal } se canceló con el recuento a la vista, así que esta asamblea no puede repetirla

## registrar

registrar-request-requests-pending = { $max ->
    [one] ya hay { $max } solicitud pendiente; inténtelo de nuevo cuando un operador la haya resuelto
   *[other] ya hay { $max } solicitudes pendientes; inténtelo de nuevo cuando un operador haya resuelto alguna
  }
registrar-operator-refused-your = un operador ha rechazado su solicitud; pregúntele por qué, o inicie sesión si este servicio de registro lo permite
registrar-invitation-incomplete-changed = la invitación está incompleta, se modificó o es de otro servicio de registro: copie el enlace entero
registrar-invitation-another-cluster = la invitación es para otro clúster
registrar-invitation-expired-ask = la invitación ha vencido; pida otra
registrar-invitation-another-key = la invitación es para otra llave
registrar-registration-damaged-not = la inscripción está dañada o no está firmada con la llave del nuevo agente
registrar-registration-does-not = la inscripción no coincide con la invitación
registrar-file-larger-than-mb = el archivo ocupa más de { $size } MB
registrar-another-list-being = se está leyendo otra lista; inténtelo de nuevo en un momento
registrar-file-did-not = el archivo no llegó en { $seconds } s
registrar-nobody-invited-correct = no se invitó a nadie; corrija primero las filas dudosas
registrar-space-room-more = { $free ->
    [one] en el espacio cabe { $free } persona más, no { $new }; revoque las invitaciones que no hagan falta o consulte al operador
   *[other] en el espacio caben { $free } personas más, no { $new }; revoque las invitaciones que no hagan falta o consulte al operador
  }
registrar-column = Columna «{ $heading }»: { $meaning }.
registrar-file = El archivo es { $format }.
registrar-problem-in-line = Línea { $line }: { $reason }
registrar-only-owners-can = solo los titulares pueden asignar pesos y solicitar llaves de reemplazo
registrar-nobody-id-invited = no se ha invitado a su espacio a nadie con este identificador
registrar-only-owners-managers = solo los titulares y los gestores se ocupan de las invitaciones
registrar-only-operator-invites = solo el operador invita al espacio `default`
registrar-only-operator-can = solo el operador puede crear o sustituir una invitación que asigna un rol
registrar-person-joined-already = esta persona ya se ha unido
registrar-only-whoever-made = solo quien creó esta invitación puede renovarla
registrar-invitation-already-been-used = la invitación ya se usó
registrar-only-operator-can-revoke = solo el operador puede revocar este enlace
registrar-member-key-keys = { $max ->
    [one] este miembro ya tiene { $max } llave; pida al operador que revoque las perdidas
   *[other] este miembro ya tiene { $max } llaves; pida al operador que revoque las perdidas
  }
registrar-newer-invitation-replaced = una invitación más reciente ha sustituido a esta; use el último enlace
registrar-invitation-revoked-ask = la invitación se revocó; pida otra
registrar-space-invitation-does = el espacio de la invitación ya no existe
registrar-link-incomplete-changed = el enlace está incompleto o se modificó: copie el enlace entero
registrar-link-expired-create = el enlace ha vencido; cree otro
registrar-link-another-site = el enlace es para otro sitio
registrar-key-neither-works = esta llave no funciona ni está en espera; pida otro enlace
registrar-key-refused-link = se rechazó esta llave o se revocó su enlace; necesita un enlace nuevo
registrar-you-key-keys = { $max ->
    [one] ya tiene { $max } llave; revóquela primero
   *[other] ya tiene { $max } llaves; revoque primero una de ellas
  }
registrar-member-removed = el miembro fue dado de baja
registrar-column-name = nombre completo
registrar-column-first-name = nombre
registrar-column-middle-name = segundo nombre
registrar-column-last-name = apellidos
registrar-column-mail = dirección de correo
registrar-column-id = identificador
registrar-column-weight = peso del voto
registrar-column-other = no se usa
registrar-list-is-markup = esto es una página web o XML, no una tabla; exporte la lista como CSV o .xlsx
registrar-list-is-json = esto es JSON, no una tabla; exporte la lista como CSV o .xlsx
registrar-list-is-vcard = esto es una libreta de direcciones (vCard), no una tabla; exporte la lista como CSV o .xlsx
registrar-list-names-nobody = en la lista no figura nadie
registrar-list-more-than = { $max ->
    [one] la lista tiene más de { $max } fila; divídala
   *[other] la lista tiene más de { $max } filas; divídala
  }
registrar-line-list-more = { $max ->
    [one] línea { $line }: la lista tiene más de { $max } columna
   *[other] línea { $line }: la lista tiene más de { $max } columnas
  }
registrar-line-not-clear = línea { $line }: no está claro qué columna tiene los nombres; póngale el encabezado «Name», o use dos columnas, «First name» (nombre) y «Last name» (apellidos)
registrar-sheet-no-heading = la hoja «{ $sheet }» no tiene un encabezado como «Name»; añada uno, o ponga en primer lugar la hoja de los miembros
registrar-line-two-columns = línea { $line }: hay dos columnas con un encabezado como «{ $heading }»; renombre o quite una de ellas
registrar-kind-file-cannot = este tipo de archivo no se puede leer; guarde la lista como CSV o .xlsx
registrar-file-larger-than = el archivo ocupa más de { $size } MB; divídalo
registrar-row-longer-than = la fila ocupa más de { $size } MB; quite columnas
registrar-workbook-too-large = el libro es demasiado grande al descomprimirlo; guarde la hoja como CSV de { $size } MB como máximo
registrar-workbook-damaged-open = el libro está dañado; ábralo y vuelva a guardarlo
registrar-choose-encoding = el texto no es { $encoding } válido; elija su codificación, como windows-1252, guárdelo en Excel como «CSV UTF-8» o suba el propio libro (.xlsx)
registrar-quotation-mark-missing = faltan unas comillas
registrar-fault-in-line = línea { $line }: { $reason }
registrar-name-missing = falta el nombre
registrar-looks-like-title = «{ $cell }» parece un título, un total o una nota; quite la fila o, si es un miembro, añada una dirección de correo o un identificador
registrar-looks-like-title-heading = «{ $cell }» parece un título o un encabezado; quite la fila o ponga a la lista el encabezado «Name»
registrar-not-single-name = «{ $cell }» no es un solo nombre; compruebe que la fila corresponde a los encabezados
registrar-several-names = «{ $cell }» parece nombrar a varias personas; ponga cada una en su propia línea, o escriba el nombre sin comas
registrar-not-an-address = «{ $cell }» no es una dirección de correo; corríjala u omítala
registrar-name-damaged-letters = el nombre «{ $name }» tiene letras dañadas; corríjalo o guarde la lista como .xlsx
registrar-name-longer-than = { $max ->
    [one] el nombre tiene más de { $max } carácter
   *[other] el nombre tiene más de { $max } caracteres
  }
registrar-cell-too-long = una celda es demasiado larga para ser un nombre, una dirección de correo, un identificador o un peso
registrar-row-more-cells = la fila tiene más celdas que encabezados; ponga entre comillas el texto que contenga el separador
registrar-mail-address-wrong = la dirección de correo está en la columna equivocada; compruebe que la fila corresponde a los encabezados
registrar-row-above-headings = la fila está encima de los encabezados; póngala debajo o quítela
registrar-not-valid-id = «{ $cell }» no es un identificador válido; use letras de la A a la Z (sin ñ ni tildes), cifras, puntos y guiones, o deje la celda vacía
registrar-weight-not-whole = el peso «{ $cell }» no es un número entero de 1 a { $max }, sin punto ni coma
registrar-only-owner-can = solo un titular puede asignar a alguien un peso distinto de 1
registrar-line-same-id = la línea { $line } tiene el mismo identificador
registrar-line-seems-same = la línea { $line } parece ser la misma persona; si son dos, añada a un nombre algo que las distinga
registrar-id-belongs-correct = el identificador pertenece a «{ $name }»; corrija el identificador o el nombre
registrar-may-who-invited = puede que sea «{ $name }», a quien ya se invitó; si es así, quite la fila o ponga { $id } en una columna «id»; si no, incluya a las dos personas, con nombres que las distingan
registrar-list-does-not = La lista no cambia el peso de quienes ya se han unido.
registrar-new-people-get = Las personas nuevas reciben identificadores generados, no los de la lista.
registrar-check-line-name = Compruebe que la línea { $line } tiene el nombre «{ $name }».
registrar-list-no-headings = La lista no tiene encabezados, así que su primera fila se lee como una persona.
registrar-two-rows-read-headings = Se leyeron dos filas como encabezados: { $lines }.
registrar-titles-repeated-headings-skipped = Se omitieron títulos y encabezados repetidos: { $lines }.
registrar-first-last-name-missing = Falta el nombre o el apellido: { $lines }.
registrar-mail-address-missing = La dirección de correo falta o no es válida: { $lines }.
registrar-weight-missing-taken = Falta el peso, y se toma como 1: { $lines }.
registrar-rows-same-name = Las filas con el mismo nombre se toman como personas distintas: { $lines }.
registrar-everybody-gets-one = Cada persona tiene un voto. Para que los votos pesen según «{ $heading }», cambie el nombre de esa columna a «Weight».
registrar-addresses-under-not = Las direcciones de «{ $heading }» no se usan. Si son las de los propios miembros, cambie el nombre de esa columna a «Email».
registrar-sheet-name = «{ $name }»
registrar-only-sheet-read-not = Solo se leyó la hoja «{ $name }», no { $later }.
registrar-workbook-hidden-filtered = El libro tiene filas ocultas o filtradas. Se leen igual que las demás.
registrar-format-workbook = un libro de Excel, hoja «{ $name }»
registrar-format-names = una lista con un nombre por línea, en { $encoding }
registrar-format-commas = una tabla separada por comas, en { $encoding }
registrar-format-semicolons = una tabla separada por punto y coma, en { $encoding }
registrar-format-tabs = una tabla separada por tabulaciones, en { $encoding }
registrar-format-other = una tabla con { $sign } entre las celdas, en { $encoding }
registrar-more-lines = { $count } más
registrar-lines = { $count ->
    [one] línea { $lines }
   *[other] líneas { $lines }
  }
registrar-login-took-too = este inicio de sesión tardó demasiado, ya terminó o empezó en otro navegador
registrar-too-many-people = hay demasiadas personas iniciando sesión; inténtelo de nuevo en unos minutos
registrar-login-provider-cannot-used = no se puede usar el proveedor de inicio de sesión: { $reason }
registrar-login-provider-says = el proveedor de inicio de sesión dice: { $reason }
registrar-person-without-name = una persona sin nombre
registrar-not-admitted-address = ha iniciado sesión como { $account }, pero solo se admite a { $who }, con una dirección de correo verificada
registrar-not-admitted-organisation = ha iniciado sesión como { $account }, pero solo pueden unirse personas de otra organización
registrar-not-admitted-group = ha iniciado sesión como { $account }, pero solo pueden unirse los miembros de { $groups }
registrar-log-in = Iniciar sesión
registrar-title = Participar
registrar-back-start = Volver al inicio
registrar-there-no-such-page = Esta página no existe.
registrar-log-another-account = Iniciar sesión con otra cuenta
registrar-address-gets-no = Esta dirección no recibirá más invitaciones ni solicitudes de confirmación, salvo que usted lo permita.
registrar-allow-mail-again = Volver a permitir correos
registrar-you-will-get = No recibirá más correos sobre las votaciones, ni advertencias si alguien solicita una llave a nombre de usted. Podrá seguir votando.
registrar-unsubscribe = Cancelar la suscripción
registrar-stop-these-mails = ¿Dejar de recibir estos correos?
registrar-form-too-large = el formulario es demasiado grande o no llegó a tiempo
registrar-you-unsubscribed = Ha cancelado la suscripción
registrar-get-mail-about = Para recibir correos sobre las votaciones, vuelva a <a>indicar su dirección</a>.
registrar-mail-allowed-again = Los correos vuelven a estar permitidos
registrar-invitation-already-been = la invitación ya se usó; pida otra o vuelva a iniciar sesión
registrar-take-part-log = Para participar, inicie sesión:
registrar-if-you-invitation = Si tiene una invitación, abra su enlace. Para pedir una a un operador, ejecute esto en el equipo donde quiera guardar su llave:
registrar-registrar-no-login = Este servicio de registro no tiene inicio de sesión. Pida a un operador que le invite.
registrar-you-took-part = Usted participó como { $id } y se le dio de baja. Solo un operador puede volver a invitarle.
registrar-you-invited = Tiene una invitación, { $name }.
registrar-you-take-part = Usted ya participa, como { $id }. Puede añadir una llave para otro dispositivo o para sustituir una perdida. Revoque la llave perdida en la página «Sus llaves».
registrar-join-browser = Unirse en este navegador
registrar-run-within-hour = O ejecute esto, en el plazo de una hora, en el equipo donde quiera guardar la llave:
registrar-there-no-request = no hay ninguna solicitud para unirse con esta llave
registrar-other-people-being = se está invitando a otras personas a su espacio; inténtelo de nuevo en un momento
registrar-mail-not-turned = el correo no está activado para su grupo
registrar-you-can-enter = { $max ->
    [one] puede indicar { $max } dirección al día como máximo; inténtelo de nuevo mañana
   *[other] puede indicar { $max } direcciones al día como máximo; inténtelo de nuevo mañana
  }
registrar-your-group-sent = su grupo agotó los correos de hoy; inténtelo de nuevo mañana
registrar-open-link-browser = abra este enlace en el navegador con el que se unió
registrar-request-sent-before = esta solicitud ya se envió
registrar-you-sent-too = ha enviado demasiadas solicitudes; inténtelo de nuevo en unos minutos
registrar-requests-signature-invalid = la firma de la solicitud no es válida
registrar-request-expired-check = la solicitud ha vencido; revise la fecha y la hora de su dispositivo
registrar-request-another-cluster = la solicitud es para otro clúster
registrar-request-signed-but = la solicitud se firmó para { $signed }, pero esto es { $url }
registrar-key-signed-revoked = la llave que firmó esto se revocó
registrar-not-mail-address = esto no es una dirección de correo; escríbala como ana@example.org, en letras latinas sin ñ ni tildes

## report

report-report = Informe: { $title }
report-report-effect = Informe sobre el efecto de
report-expected = Se esperaba esto:
report-you-cannot-report = Ahora no puede informar sobre esto. El autor puede informar una sola vez, cuando la decisión sea definitiva.
report-carried-out = ¿Se llevó a cabo?
report-you-can-report = Podrá informar cuando la decisión se haya llevado a cabo. Si aún no es así, vuelva más tarde.
report-it-was-carried-out = Se llevó a cabo
report-did-intended-effect = ¿Tuvo el efecto previsto?
report-yes = Sí
report-no = No
report-what-happened = ¿Qué ocurrió?
report-everybody-who-can = Todos los que pueden ver la decisión pueden leer esto, también junto a propuestas parecidas. Después no podrá cambiarlo.
report-button = Informar

## result

result-signed-two-ballots = firmó dos papeletas distintas con el mismo número
result-completely-sure-but = vota con total certeza, pero apenas da motivos
result-gives-hardly-any-reason = apenas da motivos
result-reputation-below-policys-threshold = tiene una reputación inferior al umbral de las normas
result-analyser-finds-ballot-suspicious = un analizador considera sospechosa la papeleta
result-there-evidence-against-ballot = hay indicios contra la papeleta
share-half = la mitad
share-two-thirds = dos tercios
share-three-quarters = tres cuartos
share-four-fifths = cuatro quintos
share-more-than = más de { $share }
language-percent = { $number } %
result-everybody-who-may = todos los que pueden votar deben votar a favor
result-approved-approvals-needed = aprobaciones: { $approved }; necesarias: { $needed }
result-needed = se necesitan { $share }
result-present-voted = { $favour } de los { $all } presentes a favor; { $needed }
result-votes-needed = { $votes ->
    [one] se necesita { $votes }
   *[other] se necesitan { $votes }
  }
result-approved-by-arbiter = La votación no lo decidió, y el árbitro lo aprobó.
result-is-needed-share = se necesita { $share }
result-nobody-voted-against = nadie votó a favor ni en contra; { $needed }
result-voted-abstentions-left-out = { $favour ->
    [one] { $favour } de { $all } votó a favor (sin contar las abstenciones); { $needed }
   *[other] { $favour } de { $all } votaron a favor (sin contar las abstenciones); { $needed }
  }
result-voted = { $favour ->
    [one] { $favour } de { $all } votó a favor; { $needed }
   *[other] { $favour } de { $all } votaron a favor; { $needed }
  }
result-votes-voting-power = los votos a favor suman un { $share } del peso de los votos (sin contar las abstenciones); { $needed }
result-the-votes-for-it-have-of-the = los votos a favor suman un { $share } del peso de los votos; { $needed }
result-turnout-even-all = con esta participación, no bastan ni todos los votos
result-turnout-more-than-needed = con esta participación, se necesita más de un { $share }
result-turnout-needed = con esta participación, se necesita un { $share }
result-of-voted-voted-electors = { $voted ->
    [one] Votó { $voted } de { $electors }.
   *[other] Votaron { $voted } de { $electors }.
  }
result-voted-proxy = { $voted ->
    [one] Votó { $voted } de { $electors } ({ $proxies } por poder).
   *[other] Votaron { $voted } de { $electors } ({ $proxies } por poder).
  }
result-voted-through-delegate = { $voted ->
    [one] Votó { $voted } de { $electors } ({ $delegated } por delegación).
   *[other] Votaron { $voted } de { $electors } ({ $delegated } por delegación).
  }
result-quorum-not-reached = No se alcanza el cuórum de { $needed }.
result-quorum-not-reached-because = No se alcanza el cuórum de { $needed }, porque las abstenciones no cuentan.
result-meeting-had-quorum = La asamblea tenía cuórum.
result-quorum-reached-only = { $abstained ->
    [one] El cuórum de { $needed } solo se alcanza contando { $abstained } abstención.
   *[other] El cuórum de { $needed } solo se alcanza contando las { $abstained } abstenciones.
  }
result-quorum-reached = Se alcanza el cuórum de { $needed }.
result-removed-suspended-before = { $departed ->
    [one] { $departed } de los { $electors } fue dado de baja o suspendido antes de votar, lo que no reduce el cuórum.
   *[other] { $departed } de los { $electors } fueron dados de baja o suspendidos antes de votar, lo que no reduce el cuórum.
  }
result-unable-vote-which = { $departed ->
    [one] { $departed } de los { $electors } no pudo votar, lo que no reduce el cuórum.
   *[other] { $departed } de los { $electors } no pudieron votar, lo que no reduce el cuórum.
  }
result-voting-did-not = La votación no esperó a quienes pasaron a ser lectores: { $readers }.
result-quorum-stays = su cuórum sigue siendo de { $needed } de { $electors }
result-all-must-vote = deben votar todos ({ $electors }), así que ya no puede alcanzar el cuórum
result-hidden-until-voting-ended = ocultas hasta que termine la votación
result-hidden-good-because = ocultas para siempre, porque se canceló la votación
result-hidden-until-result = ocultas hasta que el resultado esté certificado y no siga otra ronda
result-round-earlier-ballots = esta es la ronda { $round }, así que las papeletas anteriores no cuentan y todos votan de nuevo
result-vote-cancelled-count = La votación se canceló, así que este recuento no decide nada.
result-too-few-supporters = Tiene muy pocos apoyos: { $supporters } de los { $needed } que necesita.
result-supporters-outnumbered = Se rechaza porque hay menos personas a favor ({ $supporters }) que en contra ({ $opponents }).
result-supporters-tied = Se rechaza porque hay tantas personas en contra como a favor ({ $supporters }).
result-target-overruled = Más de la mitad de quienes pueden votar está a favor, así que el voto del miembro afectado no cuenta.
result-count-lacks-supporters = Muy pocas personas apoyan alguna opción, así que este recuento no decide nada.
result-too-few-voted = Faltó participación, así que este recuento no decide nada.
result-vote-halted-count = La votación se detuvo, así que este recuento no decide nada.
result-answers = Las respuestas están { $hidden }.
result-not-decrypted-too = No se descifró, porque faltó participación.
result-ballots-key-somebody = Papeletas con una llave que otra persona añadió para el votante durante la votación: { $ballots }. De ellas, las que sustituyeron a una papeleta anterior: { $replacing }.
result-abstained = { $members ->
    [one] { $members } abstención
   *[other] { $members } abstenciones
  }
result-for = { $members } a favor
result-against = { $members } en contra
result-for-members-option = { $members } por { $option }
result-member-members = { $members ->
    [one] de { $members } miembro
   *[other] de { $members } miembros
  }
result-answer-hidden = La respuesta está oculta.
result-propose-run-off = Proponer segunda vuelta
result-save-count-spreadsheet = Guardar el recuento para una hoja de cálculo
result-closed = Cerrada el { $at }.
result-why = Por qué
result-your-vote = Su voto
result-voted-you = { $delegate } votó en nombre de usted: { $answer }
result-is-final = Este resultado es definitivo.
result-not-final-until = Este resultado no es definitivo hasta el { $until }.
result-not-final-yet = Este resultado aún no es definitivo.
result-print-result = Imprimir este resultado

## rules

rules-decided-method = Se decide por el método { $method }.
rules-one-person-people-approve = { $needed ->
    [one] Debe aprobarlo una persona.
   *[other] Deben aprobarlo { $needed } personas.
  }
rules-each-voter-can = Cada votante puede elegir { $limit } como máximo.
rules-if-money-left = Si sobra dinero, se aumentan todas las partes hasta que no quepa nada más en el presupuesto.
rules-least-person-people = { $quorum ->
    [one] Debe votar al menos { $quorum } persona.
   *[other] Deben votar al menos { $quorum } personas.
  }
rules-most-trusted-members = También debe estar a favor la mayoría de los miembros de confianza.
rules-if-there-no = { $rounds ->
    [one] Si no hay decisión, todos votan de nuevo, hasta un máximo de { $rounds } ronda.
   *[other] Si no hay decisión, todos votan de nuevo, hasta un máximo de { $rounds } rondas.
  }
rules-passes-if-votes-against = Se aprueba si los votos a favor son { $share } de la suma de votos a favor y en contra.
rules-passes-if-all-votes = Se aprueba si los votos a favor son { $share } de todos los votos, incluidas las abstenciones.
rules-passes-if-present = Se aprueba si los votos a favor son { $share } de todos los presentes y representados.
rules-who-is-present = Cuentan todos los que estaban al abrirse la votación, aunque se abstengan o no voten, y todos los demás que voten.
rules-lead-needed = Además necesita más votos a favor que en contra.
rules-lead-enough = También basta con más votos a favor que en contra.
rules-lead-enough-from-round = Desde la ronda { $round }, también basta con más votos a favor que en contra.
rules-power-by-record = El voto de quien ha acertado más veces pesa más.
rules-quorum-without-abstentions = Las abstenciones no cuentan para este cuórum.
rules-short-unless-settled = La votación es breve, así que también necesita { $supporters } apoyos, salvo que los votos que faltan no puedan cambiar el resultado.
rules-short-unless-everybody = La votación es breve, así que también necesita { $supporters } apoyos, salvo que voten todos.
rules-supporters-vote-themselves = Solo cuentan como apoyos quienes votan personalmente.
rules-opponents-outnumber = Con menos de { $supporters } apoyos, se rechaza si hay más personas en contra que a favor.
rules-supporters-need-lead = Con menos de { $supporters } apoyos, se rechaza salvo que haya más personas a favor que en contra.
rules-delegators-left-out = Algunas delegaciones no cuentan aquí. Si alguno de esos miembros no vota por sí mismo, se necesitan { $supporters } apoyos, y más apoyos que miembros en esa situación.
rules-target-overruled = Si { $supporters } personas votan a favor por sí mismas, el miembro afectado no puede impedirlo.
rules-abstainers-outnumber = Quien elige una opción cuenta como apoyo. Con menos de { $supporters } apoyos, no gana ninguna opción si se abstienen más personas de las que eligen una.
rules-passes-only-if = Solo se aprueba si todos los que pueden votar están a favor.
rules-surer-you-more = Cuanto mayor sea su certeza, más cuenta su voto.
rules-you-share-your = Usted reparte sus créditos entre las opciones. El cuádruple de créditos cuenta el doble. Gana la opción con más apoyo.
rules-you-spend-credits = Usted gasta créditos en una postura. El cuádruple de créditos cuenta el doble.
rules-option-most-votes-wins = Gana la opción con más votos.
rules-option-most-voters = Gana la opción que apoyen más votantes.
rules-option-wins-more = Una opción gana con más de la mitad de los votos. Mientras ninguna lo logre, la menos votada queda fuera y sus votos pasan a la siguiente preferencia de cada papeleta.
rules-option-most-voters-prefer = Gana la opción que la mayoría de los votantes prefiera frente a cada una de las demás.
rules-every-voter-equal = Cada votante tiene una parte igual del presupuesto de { $budget }. Una opción se financia si quienes la apoyan pueden pagarla con sus partes.
rules-there-one-seat = { $seats ->
    [one] Hay un puesto. Una opción resulta elegida cuando tiene votos suficientes para un puesto. Los votos que le sobran, y los de la opción menos votada, pasan a la siguiente preferencia de cada papeleta.
   *[other] Hay { $seats } puestos. Una opción resulta elegida cuando tiene votos suficientes para un puesto. Los votos que le sobran, y los de la opción menos votada, pasan a la siguiente preferencia de cada papeleta.
  }
rules-options-put-order = Las opciones se ordenan comparando cada una con todas las demás. Se eligen las { $seats } primeras.
rules-you-share-your-credits = Usted reparte sus créditos entre las opciones. El cuádruple de créditos cuenta el doble. Se eligen las { $seats } opciones con más apoyo.
rules-options-most-votes-elected = Se eligen las { $seats } opciones con más votos.
share-at-least = al menos { $share }
rules-win-option-needs = Para ganar, una opción necesita más de la mitad de las papeletas, sin contar las abstenciones.
rules-win-option-needs-more = Para ganar, una opción necesita más de la mitad de todos los presentes y representados.
rules-if-option-none = Si gana la opción de no elegir ninguna, el puesto queda vacante.

## safe

safe-label-removes-module = quita el módulo
safe-label-does = efecto
safe-only-nonce = ninguno, salvo usar su nonce
safe-nonce-replaces = { $nonce }, en lugar de una solicitud anterior
safe-signed-by-owners = { $owners ->
    [one] { $need } de { $owners } titular, según quien lo solicita
   *[other] { $need } de { $owners } titulares, según quien lo solicita
  }
safe-label-nonce = nonce
safe-label-signed-by = firmada por
safe-label-removes-owner = quita al titular
safe-label-adds-owner = añade al titular
safe-label-threshold = umbral
safe-owners-afterwards = { $threshold ->
    [one] después deberá firmar { $threshold } titular
   *[other] después deberán firmar { $threshold } titulares
  }
safe-amount = { $amount } ETH (o de la moneda propia de la cadena)
safe-label-calls = lo llama
safe-label-pays = paga
safe-label-pays-to = a
safe-second-executes = como segundo Safe, para ejecutar una transacción
safe-label-second-pays = que paga
safe-label-second-pays-to = y paga a
safe-second-changes = con datos que pueden cambiar los titulares o los módulos del segundo Safe
safe-label-second-calls = y lo llama
safe-label-data = datos
safe-lost-at-zero = todo lo que se envía a la dirección cero se pierde para siempre
safe-lost-at-contract = los tokens que se envían a su propio contrato suelen perderse para siempre
safe-token-sends = como token, para enviar { $number } de sus unidades mínimas a { $to }
safe-token-sends-unlimited = como token, para enviar una cantidad ilimitada de sus unidades mínimas a { $to }
safe-token-allows = como token, para que { $to } pueda tomar { $number } de sus unidades mínimas en cualquier momento; o como colección de NFT, para que pueda tomar el NFT con el número { $number }
safe-token-allows-unlimited = como token, para que { $to } pueda tomar una cantidad ilimitada de sus unidades mínimas en cualquier momento; o como colección de NFT, para que pueda tomar el NFT con el número que figura al final de los datos
safe-second-approves = como segundo Safe, para aprobar una transacción que puede mover todo su dinero; la solicitud solo muestra el hash
safe-unknown-data = con datos que Aegis no puede explicar y que pueden mover cualquier token del Safe
safe-on-chain = { $address } en la cadena { $chain }

## script

script-browser = Navegador
script-device-name = { $browser } en { $system }
script-did-not-work = No funcionó: { $reason }.
script-cannot-copy = este navegador no deja que las páginas copien; seleccione el texto y cópielo usted
script-last-call = { $seconds ->
    [one] Último aviso: queda { $seconds } segundo.
   *[other] Último aviso: quedan { $seconds } segundos.
  }
script-no-key = este navegador no tiene ninguna llave suya, o ahora lo usa otra persona
script-about-quote = Sobre «{ $quote }»
script-names-and-list = escriba nombres o elija una lista, pero no ambas cosas
script-no-names = escriba un nombre o elija una lista
script-list-too-large = la lista ocupa más de 20 MB
script-used-code = Código de recuperación, usado en { $name }
script-unnamed-device = Dispositivo sin nombre
script-google-app = la aplicación de Google
script-another-app = otra aplicación
script-no-registrar = el servicio de registro no responde; inténtelo de nuevo en un momento
script-open-until = La votación sigue abierta hasta las { $time }.

## search

search-search-decisions-reasons = Buscar decisiones y motivos
search-search = Buscar
search-nothing-found-far = Por ahora no se ha encontrado nada.
search-nothing-found = No se ha encontrado nada.
search-member = Miembro
search-reason = motivo de { $voter }
search-search-older-ones = Buscar en anteriores
search-download-spreadsheet-program = Descargar para una hoja de cálculo

## secret

secret-closed-waits-decrypt = cerrada, a la espera del descifrado por { $seats }
secret-closed-waits-new = cerrada, a la espera de una llave nueva para volver a empezar
secret-cluster-restored-from-backup = el clúster se restauró desde una copia de seguridad
secret-appeal-upheld = prosperó una apelación
secret-count-left-out = el recuento omitió papeletas, o la votación fue demasiado corta
secret-administrator-restarted-vote = un administrador reinició la votación o sustituyó al comité
secret-vote-repeated = la votación se repite
secret-earlier-ballots-do = { $why }, así que las papeletas anteriores no cuentan y todos votan de nuevo
secret-delegation-does-delegations = { $count ->
    [one] { $count } delegación no cuenta, porque la votación es secreta
   *[other] { $count } delegaciones no cuentan, porque la votación es secreta
  }

## series

series-vote = votación { $place } de { $times }
series-vote-place = votación { $place }
series-since = desde { $first }
series-follows-cancelling-ends-series = le sigue { $next }; al cancelar esa, termina la serie
series-no-other-vote-follows = no sigue ninguna otra votación: { $reason }
series-last-one = es la última
series-cancelling-ends-series = al cancelarla, termina la serie
series-no-other-vote-planned = no hay otra votación prevista
series-place-and-next = { $place }; { $next }
series-yearly = cada año
series-every-minute-every-minutes = { $count ->
    [one] cada minuto
   *[other] cada { $count } minutos
  }
series-hourly-every-hours = { $count ->
    [one] cada hora
   *[other] cada { $count } horas
  }
series-daily-every-days = { $count ->
    [one] cada día
   *[other] cada { $count } días
  }
series-weekly-every-weeks = { $count ->
    [one] cada semana
   *[other] cada { $count } semanas
  }
series-monthly-every-months = { $count ->
    [one] cada mes
   *[other] cada { $count } meses
  }
series-time = según la hora de { $zone }
series-until = hasta el { $until }

## setting

setting-against = A favor o en contra
setting-choose-one-option = Elegir una opción
setting-choose-several-options = Elegir varias opciones
setting-rank-options = Ordenar opciones
setting-share-credits-between-options = Repartir créditos entre opciones
setting-share-budget-between-options = Repartir un presupuesto entre opciones
setting-usual-rule = La regla habitual
setting-simple-majority = Mayoría simple
setting-least-two-thirds = Al menos dos tercios
setting-everybody-must-agree = Todos deben estar de acuerdo
setting-surer-votes-count-more = Los votos con más certeza cuentan más
setting-voters-spend-credits = Los votantes gastan créditos
setting-weakest-drops-out-turn = Va quedando fuera la menos votada
setting-winner-beats-each = Gana la que vence a cada una de las demás
setting-most-votes-win = Gana la más votada
setting-most-approvals-win = Gana la que tiene más apoyos
setting-each-voter-equal-share = Cada votante tiene una parte igual
setting-tie-decides-nothing = Un empate no decide nada
setting-one-listed-first-wins = Gana la primera de la lista
setting-ordinary = Ordinaria
setting-significant = Importante
setting-critical = Crítica
setting-visible-once = Visibles de inmediato
setting-hidden-until-voting-ends = Ocultas hasta que termine la votación
setting-secret = Secretas
setting-more-than-half-votes = Más de la mitad de los votos
setting-majority-all-who-present = La mayoría de todos los presentes
setting-once = De inmediato
setting-time-i-choose = En el momento que yo elija
setting-when-i-open = Cuando yo la abra
setting-unit-months = meses
setting-unit-weeks = semanas
setting-unit-days = días
setting-unit-hours = horas
setting-unit-minutes = minutos
setting-until-time-i-choose = Hasta el momento que yo elija
time-months = { $count ->
    [one] { $count } mes
   *[other] { $count } meses
  }
time-weeks = { $count ->
    [one] { $count } semana
   *[other] { $count } semanas
  }
setting-written-draft = Redactada en el borrador
setting-written = Redactada por
setting-amount = Importe
setting-who-decides = Quién decide
setting-groups-decide = Grupos que deciden
setting-only-people = Solo personas
setting-everybody = Todos
setting-everybody-in-space = Todos en { $space }
setting-voting-opens = La votación se abre
setting-follows-clocks = Se rige por la hora de
setting-amendment = Es una enmienda a
setting-meeting-chair = En la asamblea, por su presidencia
setting-voting-ends-latest = La votación termina, a más tardar
setting-voting-lasts = La votación dura
setting-voting-ends = La votación termina
setting-repeats-after = Se repite al cabo de
setting-votes-all = Votaciones en total
setting-votes-stop = Se repite hasta
setting-answers = Respuestas
setting-importance = Importancia
setting-counting = Recuento
setting-threshold = Umbral
setting-side-needs = Una postura necesita
setting-must-vote-least = Deben votar, como mínimo
setting-missing-vote-counts-against = Un voto no emitido cuenta en contra como
setting-approved-after-passing = Se aprueba si mantiene la mayoría necesaria durante
setting-rounds-most = Rondas, como máximo
setting-expected-effect = Efecto esperado
setting-report-after = Informe al cabo de
setting-if-options-tied = Si hay empate
setting-win-needs = Para ganar necesita
setting-if-none-these-wins = Si gana «Ninguna de estas»
setting-seat-stays-empty = El puesto queda vacante
setting-seats = Puestos
setting-choices-most = Opciones por votante, como máximo
setting-money-left = El dinero que sobra
setting-spent-raising-shares = Se gasta aumentando las partes

## share

share-tell-others = Avisar a los demás
share-please-vote = Por favor, vote a más tardar el { $until }:

## signer

signer-gets-definition = el firmante { $signer } recibe esta definición
signer-ends = el firmante { $signer } deja de existir
signer-label-warning = advertencia
signer-key-lost = su llave se pierde para siempre, igual que todo el dinero al que solo puede acceder este firmante
signer-people-by-approval = { $people ->
    [one] { $need } de { $people } persona, por aprobación
   *[other] { $need } de { $people } personas, por aprobación
  }
signer-people-by-decision = { $people ->
    [one] { $need } de { $people } persona, en una decisión de categoría { $category }
   *[other] { $need } de { $people } personas, en una decisión de categoría { $category }
  }
signer-label-people = personas
signer-value-removed = nada; antes: { $was }
signer-label-people-were = personas anteriores
signer-value-changed = { $value }; antes: { $was }
signer-value-added = { $value }; antes sin definir
signer-label-valid-for = validez
signer-at-most = { $period } como máximo
signer-label-signs = firma
signer-label-audience = destinatario
signer-kind-receipts = comprobantes (JWT)
signer-label-forwarding = reenvío
signer-forwarding-ports = de puertos, si una solicitud lo pide
signer-kind-ssh = certificados SSH
signer-label-logins = usuarios
signer-kind-files = archivos
signer-label-namespace = espacio de nombres
signer-kind-ballots = las decisiones de sus personas, como papeletas en un órgano superior
signer-label-parent = clúster superior
signer-label-relay = retransmisor
signer-label-votes = votaciones
signer-votes-secret = secretas
signer-votes-open = no secretas
signer-no-safe-yet = ninguno todavía
signer-kind-safe = transacciones de un Safe
signer-label-needs = necesita
signer-label-requests = solicitudes
signer-requests-signed = deben ir firmadas por quien las hace
signer-label-group = grupo
signer-later-members = { $group }; quienes entren en él más tarde solo cuentan cuando estas personas los hayan aprobado
signer-after-final = { $period } desde que la decisión sea definitiva
signer-signs-receipt = el firmante { $signer } firma un comprobante (JWT) de esta acción
signer-label-action = acción
signer-signs-ssh = el firmante { $signer } firma un certificado SSH
signer-label-logs-in-as = inicia sesión como
signer-label-on-servers = en
signer-every-server = todos los servidores que confían en este firmante
signer-label-with-key = con la llave
signer-label-permits = permite
signer-permits-forwarding = cualquier comando, un terminal y el reenvío de puertos a todas las máquinas al alcance del servidor
signer-permits-no-forwarding = cualquier comando y un terminal, pero no el reenvío
signer-signs-file = el firmante { $signer } firma el archivo con esta huella
signer-label-file-name = nombre (sin firmar)
signer-signs-transaction = el firmante { $signer } firma una transacción de su Safe
signer-signs-registration = el firmante { $signer } firma su inscripción en el órgano superior
signer-label-as-agent = como el agente
signer-label-type = tipo
signer-label-weight = peso
signer-label-compared-with = comparada con
signer-present-definition = la definición actual, según el nodo

## signing

signing-not-accepted = Esto no se aceptó.
signing-this-was-not-accepted-refusal = Esto no se aceptó: { $refusal }.
signing-browser-no-key-yours = Este navegador no tiene ninguna llave suya.
signing-browser-could-not = Este navegador no pudo firmar. Vuelva a cargar la página o use otro navegador.
signing-sending = Enviando…
signing-has-changed = Esto ha cambiado mientras la página estaba abierta. <a>Revíselo de nuevo.</a>
signing-page-does-not = Esta página no muestra lo que usted firmaría, así que no se firmó nada. Vuelva a cargar la página. Si este mensaje se repite, avise a quien administra { $cluster }.
signing-browser-no-key = Este navegador no tiene ninguna llave suya, o ahora lo usa otra persona. No se firmó nada. Revise <a>Sus llaves</a>.
signing-keep-page-open = Deje esta página abierta: se enviará en cuanto responda un nodo.
signing-you-sign = Firma como <b>{ $person }</b>.
signing-not-you = ¿No es usted?
signing-sign-browser-turn = Para firmar en un navegador, active JavaScript: su llave nunca sale del navegador. O use { $command }, que no lo necesita.
signing-your-last-answer = Su última respuesta no se envió: la página se volvió a cargar antes de que llegara. Por favor, responda de nuevo.
signing-your-last-change = Su último cambio
signing-keep-page-open-sent = Deje esta página abierta: se enviará en cuanto responda un servidor.
signing-this-was-not-accepted = Esto no se aceptó:
signing-close = Cerrar

## standing

standing-approved-soon-been = Se aprueba en cuanto haya mantenido la mayoría necesaria durante { $hold } sin interrupción.
standing-voting-ends-earlier = La votación termina antes si la propuesta mantiene la mayoría necesaria durante { $hold }.
standing-everybody-who-does = cada persona que no vota cuenta como un voto en contra
standing-everybody-who-does-not = cada persona que no vota cuenta como medio voto en contra
standing-everybody-who-does-not-vote = cada persona que no vota cuenta como { $share } de un voto en contra
standing-approved-once-been-passing = Se aprueba cuando haya mantenido la mayoría necesaria durante { $hold }.
standing-absent-rounded = Su suma se redondea al alza a nueve decimales.
standing-approved-if-passing = Se aprueba si tiene la mayoría necesaria al terminar la votación.
standing-approved-moment-unless = Se aprobará en un momento, salvo que pierda la mayoría necesaria.
standing-approved-unless-stops-passing = Se aprobará { $when }, salvo que pierda la mayoría necesaria.

## step

step-open-voting = Abrir la votación: { $title }
step-cancel = Cancelar: { $title }
step-open-voting-now = ¿Abrir la votación ahora?
step-cancel-proposal = ¿Cancelar esta propuesta?
step-you-cannot-do = Ahora no puede hacer esto. Solo pueden el autor y los gestores del grupo, y solo con un borrador.
step-you-cannot-do-now = Ahora no puede hacer esto. Solo pueden el autor y los gestores del grupo, y solo antes de que termine la votación.
step-those-who-members = Pueden votar quienes son miembros ahora. Quienes se unan después, no.
step-you-cannot-undo = Esto no se puede deshacer. Todos podrán seguir leyendo la propuesta.
step-one-vote-votes = { $voters ->
    [one] Se ha emitido un voto. Los votos no cuentan para una copia.
   *[other] Se han emitido { $voters } votos. Los votos no cuentan para una copia.
  }
step-vote-repeats-next = Esta votación se repite, y la próxima sigue prevista. Cancele también esa para terminar la serie.
step-also-ends-series = Esto también termina la serie: la votación ya no se repetirá.
step-cancel-the-proposal = Cancelar la propuesta
step-cancel-propose-copy = Cancelar y proponer copia

## tiers

tiers-request-no-amount = la solicitud no tiene importe
tiers-amount-over = el importe es superior a { $limit }
tiers-amount-over-together = el importe es superior a { $limit } si se suman los importes anteriores del autor ({ $earlier })
tiers-proposal = esta propuesta es de categoría { $category }
tiers-proposal-needs-votes-everybody = esta propuesta es de categoría { $category }: necesita los votos de todos
tiers-proposal-needs = esta propuesta es de categoría { $category }: necesita { $share }
tiers-must-approve = { $need ->
    [one] debe aprobarlo { $need } persona
   *[other] deben aprobarlo { $need } personas
  }
tiers-and = { $first }, y { $next }
tiers-all-members-decide = { $reason }, así que deciden todos los miembros según la regla habitual
tiers-reason-and-needs = { $reason }, así que { $needs }

## time

time-over = plazo vencido
time-in-s = en { $seconds } s
time-min = en { $minutes } min
time-hour-hours = { $hours ->
    [one] en { $hours } hora
   *[other] en { $hours } horas
  }
time-day-days = { $days ->
    [one] en { $days } día
   *[other] en { $days } días
  }
time-days = { $count ->
    [one] { $count } día
   *[other] { $count } días
  }
time-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
  }
time-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
  }
time-seconds = { $count ->
    [one] { $count } segundo
   *[other] { $count } segundos
  }
time-numeric-day = { $day }/{ $month }/{ $year }
time-numeric = { $day }, { $clock }
time-voting-ends-after = La votación termina tras un último aviso.
time-last-call-voting = Último aviso: la votación termina a las { $time } UTC.
time-left = Quedan { $larger } y { $smaller }.
time-time-over = El plazo ha terminado.
time-less-than-minute-left = Queda menos de un minuto.
time-minute-minutes-left = { $minutes ->
    [one] Queda { $minutes } minuto.
   *[other] Quedan { $minutes } minutos.
  }
time-hour-hours-left = { $hours ->
    [one] Queda { $hours } hora.
   *[other] Quedan { $hours } horas.
  }
time-day-days-left = { $days ->
    [one] Queda { $days } día.
   *[other] Quedan { $days } días.
  }

## turnout

turnout-enough-voted = Han votado suficientes personas.
turnout-quorum-but-supporters = Se ha alcanzado el quórum. La votación es corta, así que aún puede fracasar si los apoyos son menos de { $needed }.
turnout-too-few-voted = No han votado suficientes personas.
turnout-one-more-more = { $missing ->
    [one] Falta un voto para que el resultado sea válido.
   *[other] Faltan { $missing } votos para que el resultado sea válido.
  }
turnout-voting-ended = La votación ha terminado.
turnout-voting-stays-open = La votación sigue abierta hasta el final del plazo, porque quienes han votado por delegación aún pueden votar personalmente.
turnout-voting-stays-open-until = La votación sigue abierta hasta el final del plazo, porque quienes han votado por delegación aún pueden votar personalmente: { $awaited }.
turnout-nobody-sees-count = Nadie ve el recuento hasta que termine la votación.
turnout-count-far = El recuento hasta ahora
turnout-passing = Tiene la mayoría necesaria desde el { $since }.
turnout-not-passing = No tiene la mayoría necesaria.

## voters

voters-body-reports = Un órgano que comunica: { $votes }.
voters-you-also-vote = Usted vota también en nombre de los miembros que le han delegado su voto, salvo si votan personalmente.
voters-you-also-vote-unless = <b>Usted vota también en nombre de { $names }</b>, salvo si votan personalmente.
voters-you-also-vote-maybe = <b>Usted vota también en nombre de { $names }, y quizá de otros</b>, salvo si votan personalmente.
voters-weight = peso { $weight }
voters-sure = { $percent } de certeza
voters-back-vote = Volver a la votación
voters-answers-vote-not-shown = Las respuestas de esta votación no se muestran.
voters-there-nobody-show-page = No hay nadie que mostrar en esta página.
voters-show-next-page = Mostrar la página siguiente
voters-ballots-deleted = Las papeletas se eliminaron
voters-your-group-does = Su grupo no conserva aquí las papeletas para siempre. Estas se eliminaron el { $at }. Un titular las tiene en la exportación con esta huella: { $export }
voters-who-voted-how = Qué votó cada persona
voters-reason-erased = El motivo se borró.
voters-see-all-votes-reasons = Ver todos los votos y motivos
voters-voted-through-delegate = Votaron por delegación
voters-through = por medio de { $delegate }
voters-not-voted-yet = Aún no han votado
voters-did-not-vote = No votaron
voters-see-who-not-voted = Ver quién no ha votado

## warning

warning-precedent-failed = Una decisión parecida falló.
warning-precedent-rolled-back = Una decisión parecida se revirtió.
warning-precedent-rejected = Una propuesta parecida se rechazó en los últimos 30 días.
warning-large-number = Contiene un número mucho mayor que cualquiera aprobado hasta ahora.
warning-first-request = Estas personas no han aprobado ninguna de las solicitudes anteriores.
warning-new-program = Ninguna solicitud aprobada ha ejecutado este programa o herramienta.
warning-new-machine = Ninguna solicitud aprobada de este solicitante vino de esta máquina.
warning-new-recipient = Nada de lo aprobado hasta ahora tenía este destinatario.
warning-new-requester = Ninguna solicitud aprobada vino de este solicitante.
warning-fewer-approvals = Esta solicitud necesita menos aprobaciones que una anterior.
warning-irreversible = El autor dice que no se puede deshacer.
warning-chosen-electors = El autor eligió quiénes votan.
warning-chosen-method = El autor eligió un tipo de recuento distinto del habitual.
warning-short-period = Hay menos tiempo del habitual para responder.
warning-weaker-policy = Reduce los requisitos de las propuestas posteriores.

## way

way-certified = Certificado
way-not-certified-yet = Aún sin certificar
way-no-certificate = Sin certificado
way-certified-by = Certificado por { $signed } de los { $seats } servidores que comprueban cada recuento.
way-awaited = Este resultado está guardado, pero aún sin certificar. Todavía puede cambiar.
way-stored-only = Este resultado está guardado. Ningún comité repite el recuento.
way-before-committee = Este resultado es anterior al comité, así que no tendrá certificado.
way-stored = Guardado como entrada { $entry } del registro, al menos por { $nodes }.
way-recounted = Recontado a partir de las papeletas firmadas.
way-not-recounted = Aún no lo han recontado suficientes puestos.
way-signed = Firmado por { $seats }, en la época { $epoch } del comité.
way-not-signed = Aún sin firmar.
way-silent-seats = Puestos que no responden: { $seats }.
way-checked = Comprobado en este navegador.
way-not-checked = Sin comprobar en este navegador.
way-checked-on-computer = Comprobado y recontado en este ordenador.

## words

category-standard = ordinaria
category-significant = importante
category-critical = crítica
category-emergency = urgente
secret-warning = Esta votación es secreta: las papeletas están cifradas; nadie ajeno al proyecto ha revisado aún las pruebas criptográficas.
status-draft = borrador
status-review = en revisión
status-voting = en votación
status-halted = detenida
status-escalated = en arbitraje
status-approved = aprobada
status-rejected = rechazada
status-no-quorum = sin cuórum
status-no-consensus = sin consenso
status-expired = vencida
status-cancelled = cancelada
status-appealed = apelada
status-implementation = en curso
status-executed = llevada a cabo
status-monitoring = en seguimiento
status-closed = cerrada
