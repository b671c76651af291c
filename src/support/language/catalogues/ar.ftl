### Translated by a language model. No speaker has reviewed it.

## language

language-name = العربية
language-direction = rtl
language-decimal-separator = .
language-thousands-separator = ,
language-full-stop = .
language-comma = ،{ " " }
language-list = { $others } و{ $last }
language-quoted = «{ $name }»

## action

action-action = الإجراء
action-what-approved = موضوع الاعتماد
action-people = الأشخاص
action-show-files-environment = عرض الملفات وبيئة التشغيل

## advice

advice-action-same-last = الإجراء مطابق لما في { $since }، وهو آخر تشغيل لهذا البرنامج نال اعتماد { $by }.
advice-action-same-last-request = الإجراء مطابق لما في { $since }، وهو آخر طلب وفق هذه القاعدة نال اعتماد { $by }.
advice-action-same-last-request-kind = الإجراء مطابق لما في { $since }، وهو آخر طلب من هذا النوع نال اعتماد { $by }.
advice-last-run-program-approved = منذ { $since }، وهو آخر تشغيل لهذا البرنامج نال اعتماد { $by }:
advice-last-request-under = منذ { $since }، وهو آخر طلب وفق هذه القاعدة نال اعتماد { $by }:
advice-last-request-kind-approved = منذ { $since }، وهو آخر طلب من هذا النوع نال اعتماد { $by }:
advice-further-changes-not-listed = تغييرات أخرى غير مذكورة: { $omitted }.
advice-variable = المتغير { $name }
advice-file = الملف { $name }
advice-program = البرنامج
advice-machine = الحاسوب
advice-user = المستخدم
advice-folder = المجلد
advice-field = الحقل { $name }
advice-argument-new = الوسيط { $after } جديد.
advice-argument-gone = الوسيط { $before } لم يعد موجودًا.
advice-arguments-another-order = تغيّر ترتيب الوسائط.
advice-new = { $field } جديد.
advice-no-longer-listed = { $field } لم يعد مذكورًا.
advice-now = { $field } كان { $before }، وصار الآن { $after }.
advice-new-value = { $field } جديد، وقيمته { $after }.
advice-gone = { $field } لم يعد موجودًا. كانت قيمته { $before }.
advice-new-item = { $field } فيه عنصر جديد هو { $after }.
advice-no-longer-item = { $field } لم يعد فيه العنصر { $before }.
advice-items-another-order = { $field } تغيّر ترتيب عناصره.
advice-changed = تغيّر { $field }.
advice-approved = مقبول
advice-not-decided-yet = لم يُحسم بعد
advice-refused = مرفوض
advice-withdrawn = مسحوب
advice-void = غير صالح
advice-upheld-after-appeal = بقي قائمًا بعد طعن
advice-voted-again-after-appeal = أُعيد التصويت عليه بعد طعن
advice-appealed = مطعون فيه
advice-rolled-back = جرى التراجع عنه بموجب { $by }
advice-expected = المتوقع { $text }
advice-had-intended-effect = حقق الأثر المقصود
advice-ran = جرى تشغيله
advice-failed = أخفق
advice-report = له تقرير
language-labelled = { $label }: { $value }
advice-carried-out-no-report = نُفّذ، بلا تقرير
advice-more = { $more } غيرهم
advice-usually-votes-not = العضو { $names } يصوّت عادةً، ولم يصوّت بعد.
advice-who-usually-votes = لم يصوّت بعد { $count ->
    [zero] { $count } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $count } أعضاء
    [many] { $count } عضوًا
   *[other] { $count } عضو
  } ممن يصوّتون عادةً: { $names }.
advice-expect-turnout-about = عدد المشاركين المتوقع نحو { $low }.
advice-expect-turnout = عدد المشاركين المتوقع من { $low } إلى { $high }.
advice-will-probably-reach = يُرجَّح أن يكتمل النصاب: من مثل هذا الوضع كان سيكتمل في { $reaching } من التصويتات الأخيرة، وعددها { $all }.
advice-will-probably-miss = يُرجَّح ألّا يكتمل النصاب: من مثل هذا الوضع كان سيكتمل في { $reaching } من التصويتات الأخيرة، وعددها { $all }.
advice-may-miss-quorum = قد لا يكتمل النصاب: من مثل هذا الوضع كان سيكتمل في { $reaching } من التصويتات الأخيرة، وعددها { $all }.
advice-approval-likely = القبول مرجَّح.
advice-outcome-open = النتيجة غير محسومة.
advice-approval-unlikely = القبول مستبعَد.
advice-forecast-outcome-shown = يظهر توقع النتيجة بعد أن تصوّت.
advice-not-shown-could = لا تُعرض { $kind }: أمكن تقييم { $forecasts } منها، والمطلوب { $needed }.
advice-not-shown-them = لا تُعرض { $kind }: درجة براير في { $forecasts } منها هي { $brier }، والدرجة المرجعية { $baseline }. الأقل أفضل.
advice-shown-them-brier = تُعرض { $kind }: درجة براير في { $forecasts } منها هي { $brier }، والدرجة المرجعية { $baseline }. الأقل أفضل.
advice-forecasts-quorum = توقعات النصاب
advice-forecasts-outcome = توقعات النتيجة
advice-comparison-earlier-decisions = تعذّر تحميل المقارنة بالقرارات السابقة. أعد تحميل الصفحة لتراها.
advice-good-know = معلومات مفيدة
advice-open = فتح { $since }
advice-warnings = تحذيرات
advice-open-id = فتح { $id }
advice-similar-proposals = مقترحات مشابهة

## answer

answer-abstained = امتناع
answer-you-voted = صوّتَّ بالموافقة.
answer-you-voted-against = صوّتَّ بالمعارضة.
answer-you-abstained = امتنعتَ عن التصويت.
answer-your-answer-encrypted = إجابتك مشفّرة. رمز ورقة اقتراعك هو { $code }.
answer-your-answer-is-encrypted = إجابتك مشفّرة.
answer-your-answer-hidden = إجابتك مخفية حتى ينتهي التصويت.

## appeal

appeal-administrator = أحد مسؤولي النظام
appeal-decide-appeal = البت في الطعن
appeal-read-whole-appeal = قراءة الطعن كاملًا
appeal-reviewers-decide-until = للمراجعين أن يبتّوا حتى { $until }. يُعلَّق القرار في انتظارهم، ويبقى قائمًا إن لم يبتّوا.
appeal-reviewed-appeal-members = انتهت مراجعة { $reviewer } للطعن: <b>يصوّت الأعضاء مرة ثانية، وتكون تلك النتيجة نهائية</b>.
appeal-reviewed-appeal-decision-stands = انتهت مراجعة { $reviewer } للطعن: <b>يبقى القرار قائمًا</b>.
appeal-reviewers-or-members = للمراجعين أن يبتّوا حتى { $until }. فإن لم يبتّوا بقي القرار قائمًا، إلا إذا بلغ عدد الطاعنين { $needed }، فعندئذ يصوّت الجميع من جديد.
appeal-appellants-outnumber = لم يبتّ أحد في الطعن خلال المهلة، وبلغ الطاعنون العدد الكافي: <b>يصوّت الأعضاء مرة ثانية، وتكون تلك النتيجة نهائية</b>.
appeal-nobody-decided-appeal = لم يبتّ أحد في الطعن خلال المهلة، لذا <b>يبقى القرار قائمًا</b>.
appeal-result-of-second-vote = النتيجة أعلاه هي نتيجة التصويت الثاني. وكان التصويت الأول قد أقرّ المقترح.
appeal-title = طعن: { $title }
appeal-heading = الطعن في
appeal-heading-new = تقديم طعن في
appeal-you-cannot-appeal = لا يمكنك الطعن في هذا. الطعن متاح لمن كان له حق التصويت، لمدة قصيرة بعد قبول المقترح.
appeal-appeals-reviewed = مراجعة الطعون من اختصاص { $reviewers }.
appeal-owners-group-review = يراجع الطعونَ مالكو هذه المجموعة، إلا من قدّم الطعن منهم.
appeal-no-member-reviews = لا يراجع أي عضو الطعون هنا. لا يبتّ فيها إلا مسؤول النظام في { $cluster }، فأبلغه بالطعن.
appeal-grounds = أسباب الطعن
appeal-dismissed-earlier = طعن سابق
appeal-what-reviewers-found = ما خلص إليه المراجعون
appeal-hearing = جلسة الاستماع
appeal-your-decision = قرارك
appeal-decision-stands = يبقى القرار قائمًا
appeal-members-vote-again = يعيد الأعضاء التصويت
appeal-everybody-who-can = يستطيع قراءة هذا كل من يرى القرار. لا يمكنك تغيير قرارك لاحقًا.
appeal-decide = إصدار القرار
appeal-join-appeal = الانضمام إلى الطعن
appeal-your-appeal = طعنك
appeal-you-can-appeal = يمكنك الطعن حتى { $until }. عندئذ يُعلَّق القرار إلى أن يثبّته أحد المراجعين أو يعيده إلى تصويت الأعضاء.
appeal-your-grounds = أسباب طعنك
appeal-everybody-who-can-see = يستطيع قراءتها، مع اسمك، كل من يرى القرار. لا يمكنك سحب الطعن.
appeal-button = تقديم الطعن
appeal-label = طعن
appeal-what-you-wrote = ما كتبتَه
appeal-one-other-member = { $others ->
    [0] قُدّم طعن من { $first }
    [zero] قُدّم طعن من { $first }
    [one] قُدّم طعن من { $first } وعضو آخر
    [two] قُدّم طعن من { $first } وعضوين آخرين
    [few] قُدّم طعن من { $first } و{ $others } أعضاء آخرين
    [many] قُدّم طعن من { $first } و{ $others } عضوًا آخر
   *[other] قُدّم طعن من { $first } و{ $others } عضو آخر
  }
appeal-appeals-you-decide = طعون تنتظر قرارك
appeal-until = حتى { $until }

## approval

approval-succeeded = نجح
approval-failed = أخفق
approval-approvals-far = الاعتمادات حتى الآن: { $approved } من { $need }.
approval-waits-answers = ينتظر الإجابات
approval-approved-being-checked = معتمد، وقيد الفحص
approval-approved-not-used-yet = معتمد، ولم يُستخدم بعد
approval-approved-used = معتمد ومستخدَم
approval-refused = مرفوض
approval-cannot-approved-any-more = لم يعد اعتماده ممكنًا.
approval-not-approved = غير معتمد
approval-too-few-answered-time = لم يُجب عدد كافٍ خلال المهلة.
approval-withdrawn = مسحوب
approval-not-used = لم يُستخدم.
approval-not-valid = غير صالح
approval-enough-had-approved = اعتمده عدد كافٍ، لكن الطلب سُحب، أو غادر أحد من اعتمدوه، أو أغفل الفرز إجابة.
approval-approved-needed = الاعتمادات: { $approved }، والمطلوب: { $need }.
approval-you-refused = رفضتَ الطلب
approval-final = هذا نهائي.
approval-until-enough-others = ما زال بإمكانك الرفض إلى أن يعتمده عدد كافٍ من الآخرين.
approval-you-approved = اعتمدتَ الطلب
approval-you-asked = أنت صاحب هذا الطلب
approval-others-decide = القرار لغيرك.
approval-not-answered = لا إجابة بعد
approval-did-not-answer = بلا إجابة
approval-approved = اعتماد
approval-has-refused = رفض
approval-which-does-not-count = { $answer }، ولا يُحتسب: { $reason }
approval-member-removed = أُزيل هذا العضو
approval-member-suspended = هذا العضو موقوف
approval-member-only-reader-now = صار هذا العضو قارئًا فقط
approval-member-left-groups-rule = غادر هذا العضو الفرق التي تحددها القاعدة
approval-key-signed-ended = انتهت صلاحية المفتاح الذي وقّع
approval-reason-newer-version = لسببه نسخة أحدث
approval-asks-do-once = طلب من { $requester } لتنفيذ هذا مرة واحدة
approval-node-says-signed-request = تفيد العقدة بأن هذا الطلب يحمل توقيع { $requester }.
approval-requester-removed = تمت إزالة { $requester } بعد تقديم هذا الطلب.
approval-node-no-signature = ليس لدى العقدة توقيع من { $requester } على هذا الطلب. قد يكون قدّمه أي شخص يستطيع الحصول على رمز API لهذا الحساب.
approval-answer-until = الإجابة متاحة حتى { $until }.
approval-approval-can-used-until = يمكن استخدام الاعتماد حتى { $until }.
approval-used = استُخدم في { $at }.
approval-nobody-reported-yet = لم يُبلغ أحد بعد كيف انتهى الأمر البرمجي.
approval-reports = تقرير من { $reporter }: { $report }
approval-what-says = إفادة { $requester }
approval-approve = اعتماد
approval-refuse = رفض
approval-see-proof = عرض الإثبات
approval-refusal-final-you = الرفض نهائي. لا يمكنك اعتماد هذا الطلب بعده، وقد يُنهي الرفضُ الطلب.
approval-yes-refuse = نعم، أرفض
approval-whoever-runs-server = يستطيع من يشغّل خادم هذه الصفحة تغيير ما ستوقّع عليه. في بيئة التشغيل الفعلية استخدم { $command } أو { $other_command }.
approval-show-word-word = عرض ما ستوقّع عليه حرفيًا
approval-how-answer = كيف تجيب
approval-open-page-browser = افتح هذه الصفحة في المتصفح الذي انضممت منه، أو شغّل:
approval-request-follows-rule-version = يخضع الطلب { $id } للقاعدة «{ $name }»، الإصدار { $version }.
approval-these-people-signer = هؤلاء هم أشخاص جهة التوقيع «{ $signer }».
approval-chose-them-request = وقع عليهم اختيار { $requester } للطلب { $id }.

## ballot

ballot-place = مرتبة { $name }
side-for = موافق
side-against = معارض
side-abstain = ممتنع
ballot-you-chosen-most = اخترتَ { $chosen }، والحد الأقصى { $limit }.
ballot-together-they-cost = تكلفتها معًا { $cost }{ $currency }.
ballot-budget-you-may = الميزانية { $budget }{ $currency }. يجوز أن تختار أكثر مما تغطيه.
ballot-you-credit-credits = لديك { $credits ->
    [zero] { $credits } نقطة
    [one] نقطة واحدة
    [two] نقطتان
    [few] { $credits } نقاط
    [many] { $credits } نقطة
   *[other] { $credits } نقطة
  }.
ballot-credits-left = النقاط المتبقية: { $credits-left }.
ballot-your-ranking = ترتيبك
ballot-not-ranked = خارج الترتيب
ballot-good-one-above = بمرتبة الذي فوقه
ballot-move-up = نقل { $name } إلى أعلى
ballot-move-down = نقل { $name } إلى أسفل
ballot-remove-from-your-ranking = إزالة { $name } من ترتيبك
ballot-how-sure-you = ما مدى تأكدك؟
ballot-why = لماذا؟
ballot-write-least-20 = اكتب 20 حرفًا على الأقل. إن صوّتَّ وذكرت سببًا أقصر من ذلك، فقد تنقص سمعتك.
ballot-give-reason = ذكر سبب
ballot-your-reason = سببك
ballot-your-answer = إجابتك: <b>{ $answer }</b>
ballot-code-your-encrypted-ballot = رمز ورقة اقتراعك المشفّرة: { $code }
ballot-your-answer-could = تعذّر تشفير إجابتك حتى الآن، فليس لها رمز. تُعاد المحاولة عند التصويت.
ballot-check-device = فحص هذا الجهاز
ballot-ballot-code-discarded = أُهملت ورقة الاقتراع ذات الرمز { $code }.
ballot-run-another-device = شغّل هذا على جهاز آخر. يجب أن يعرض إجابتك والرمز الذي رأيته قبل الفحص. إن لم يفعل فلا تصوّت بهذا الجهاز. وإن أعطاك شخص تثق به الملف { $file }، فأضف { $code }.
ballot-command-reveals-answer = يكشف الأمر إجابة الورقة المهملة. أنت لم تصوّت بها: هناك ورقة اقتراع جديدة جاهزة برمز جديد.
ballot-you-can-choose = يمكنك اختيار { $limit } على الأكثر. تراجع عن بعض اختياراتك.
ballot-you-only-credit = لديك { $credits ->
    [zero] { $credits } نقطة
    [one] نقطة واحدة
    [two] نقطتان
    [few] { $credits } نقاط
    [many] { $credits } نقطة
   *[other] { $credits } نقطة
  } فقط. استرجع بعض ما وزّعته.
ballot-not-sent-yet = لم يُرسل بعد.
ballot-choose-again = الاختيار من جديد
ballot-first-may-have-arrived = ربما وصلت إجابتك الأولى. إن وصلت فهي تُحتسب حتى ترسل غيرها، أو نهائيًا إذا كانت الأصوات نهائية.
ballot-press-vote-abstain = اضغط «تصويت» لتسجيل امتناعك.
ballot-vote-button = تصويت
ballot-you = هل توافق؟
ballot-choose-against-abstain = اختر «موافق» أو «معارض» أو «ممتنع».
ballot-choose-one = اختر واحدًا
ballot-choose-option = اختر أحد الخيارات.
ballot-choose-all-you-approve = اختر كل ما تؤيده
ballot-choose-least-one-option = اختر خيارًا واحدًا على الأقل.
ballot-what-should-funded = ما الذي ينبغي تمويله؟
ballot-choose-everything-you = اختر كل ما تراه يستحق الإنفاق.
ballot-rank-options = رتّب الخيارات
ballot-begin-one-you = ابدأ بأكثرها تفضيلًا لديك. رتّب منها ما تشاء.
ballot-rank-least-one-option = رتّب خيارًا واحدًا على الأقل.
ballot-share-your-credits = وزّع نقاطك
ballot-four-times-many = أربعة أمثال النقاط تعطي مِثلَي التأثير.
ballot-give-least-one-credit = امنح نقطة واحدة على الأقل.
ballot-choose-up = اختر { $limit } على الأكثر.
ballot-choose-up-to-limit = اختر { $limit } على الأكثر
ballot-elected = يجري الانتخاب لشغل { $seats ->
    [zero] { $seats } مقعد
    [one] مقعد واحد
    [two] مقعدين
    [few] { $seats } مقاعد
    [many] { $seats } مقعدًا
   *[other] { $seats } مقعد
  }.
ballot-others-can-see = يرى الآخرون اسمك وأنك صوّتَّ. تُشفَّر إجابتك على هذا الحاسوب، ولا يُفكّ إلا تشفير مجموع الإجابات كلها.
ballot-others-can-see-your = يرى الآخرون اسمك وأنك صوّتَّ. يشفّر متصفحك إجابتك، ولا يُفكّ إلا تشفير مجموع الإجابات كلها. لكن من يشغّل العقدة التي تقدّم هذه الصفحة يستطيع تغيير الصفحة وقراءة إجابتك. إن كنت لا تثق به فصوّت ببرنامج Aegis على حاسوبك.
ballot-nobody-sees-your = لا يرى أحد إجابتك حتى ينتهي التصويت. بعد ذلك يرى الآخرون اسمك وإجابتك وسببك.
ballot-others-can-see-your-name = يرى الآخرون اسمك وإجابتك وسببك.
ballot-rank = { $place }.
ballot-none-of-these = (لا أحد من هؤلاء)
ballot-none-label = لا أحد من هؤلاء
ballot-add = إضافة

## check

check-schedule-voting = جدولة التصويت
check-publish-without-opening = نشر دون فتح التصويت
check-check-your-proposal = راجع مقترحك
check-check-your-proposal-once = راجع مقترحك. بعد أن توقّعه لا يستطيع أحد تغييره، ولا أنت.
check-why = السبب
check-costs = بتكلفة
check-budget = الميزانية
check-change = تغيير
check-draft-has-changed = تغيّرت المسودة. راجعها من جديد.
check-what-you-sign = ما ستوقّع عليه
check-show-word-word = عرضه حرفيًا
check-never-opens = لا يمكن للاجتماع التصويت على هذا: ليس في الدعوة، فيجب أن يدوم تصويته { $duration }، والاجتماع ينتهي قبل ذلك.

## cluster

cluster-voting-nodes-answer = العقد المصوِّتة التي تستجيب: { $answering } من { $voters }.
cluster-can-read = يمكن القراءة منها باستخدام { $option }
cluster-can-be-read = يمكن القراءة منها
cluster-nothing-can-decided-now = لا يمكن اتخاذ أي قرار الآن.
cluster-too-few-voting = لا يستجيب عدد كافٍ من العقد المصوِّتة. الصامتة: { $names }. لم يضع شيء. العقد المستجيبة لا تقبل الكتابة، و{ $reading }. وإن كانت الصامتة معزولة فقط، فقد تواصل اتخاذ القرارات.
cluster-nothing-lost-election = لم يضع شيء. يحتاج اختيار القائد إلى عقدة لا يجوز لها أن تقود.
cluster-cluster-choosing-leader = المنظومة تختار قائدًا.
cluster-nothing-lost-usually = لم يضع شيء. يستغرق هذا عادةً بضع ثوانٍ.
cluster-too-few-voting-nodes = عدد العقد المصوِّتة القادرة على خدمة الطلبات غير كافٍ.
cluster-not-ready = غير جاهزة: { $unready }.
cluster-voting-nodes-answer-accept = العقد المصوِّتة التي تستجيب وتقبل القراءة والكتابة: { $answering } من { $voters }. الصامتة: { $names }. العقدة المعزولة فقط لا تقبل الكتابة، و{ $reading }.
cluster-cluster-accepts-votes = تقبل المنظومة الأصوات، لكنها لا تصدّق أي قرار، لكثرة المقاعد الصامتة.
cluster-only-one-voting-node = ليس فيها إلا عقدة مصوِّتة واحدة
cluster-stops-if-another = تتوقف إذا تعطلت عقدة مصوِّتة أخرى
cluster-stops-certifying-decisions = تتوقف عن تصديق القرارات إذا تعطلت عقدة أخرى لها مقعد
cluster-survives-loss-one-node = تتحمل فقدان عقدة واحدة
cluster-survives-loss-one = تتحمل فقدان { $nodes ->
    [zero] { $nodes } عقدة
    [one] عقدة واحدة
    [two] عقدتين
    [few] { $nodes } عقد
    [many] { $nodes } عقدة
   *[other] { $nodes } عقدة
  }
cluster-cluster-healthy = المنظومة سليمة و{ $survives }.
cluster-cluster-works = المنظومة تعمل، و{ $survives }.
cluster-cluster-works-but = المنظومة تعمل، لكن يلزم الانتباه إلى { $problems ->
    [zero] { $problems } أمر
    [one] أمر واحد
    [two] أمرين
    [few] { $problems } أمور
    [many] { $problems } أمرًا
   *[other] { $problems } أمر
  }؛ و{ $survives }.
cluster-cluster = المنظومة
cluster-leading = قائدة
cluster-following = تابعة
cluster-silent = صامتة
cluster-unknown = غير معروفة
cluster-witness = شاهدة
cluster-standby = احتياطية
cluster-role-voter = مصوِّتة
cluster-learner = متعلِّمة
cluster-node-sees = بحسب ما تراه العقدة { $node } في { $now }.
cluster-one-thing-needs = يلزم الانتباه إلى { $count ->
    [zero] { $count } أمر
    [one] أمر واحد
    [two] أمرين
    [few] { $count } أمور
    [many] { $count } أمرًا
   *[other] { $count } أمر
  }
cluster-since = منذ { $since }.
cluster-node = العقدة
cluster-role = الدور
cluster-state = الحالة
cluster-address = العنوان
cluster-decision-decisions-certified = جرى تصديق { $count ->
    [zero] { $count } قرار
    [one] قرار واحد
    [two] قرارين
    [few] { $count } قرارات
    [many] { $count } قرارًا
   *[other] { $count } قرار
  }.
cluster-cluster-no-committee = ليس لهذه المنظومة لجنة، فليس لقراراتها شهادات.
cluster-rules-level-apply = تسري قواعد المستوى { $level }.
cluster-level-wait = { $reason }، لذا يتأجل المستوى { $level }.

## command

command-program = البرنامج
command-arguments = الوسائط
command-folder = المجلد
command-machine = الحاسوب
command-user = المستخدم
command-private-copy = نسخة خاصة
command-standard-input = يقرأ
command-not-fixed = قد يتغير
command-files = يجب ألّا يتغير
command-found-at = موجود في
command-secret-environment = الأسرار
command-environment = بيئة التشغيل

## count

count-most-votes = أكثر الأصوات من نصيب { $who }، وعددها { $total }.
count-more-than-half = أكثر من نصف الأصوات الباقية من نصيب { $who }: { $part } من { $whole }.
count-preferred-each-others = الخيار { $who } مفضَّل على كل خيار آخر.
count-wins-along-strongest = يفوز الخيار { $who } وفق أقوى المسارات (طريقة شولتسه)؛ فلا خيار مفضَّل على كل خيار آخر.
count-order-ties = ترتيب حسم التعادل
count-order-ids = ترتيب المعرّفات
count-option = الخيار { $place }
count-nobody = لا أحد
count-nobody-named-ballot = لم يُذكر أحد في أي ورقة اقتراع.
count-tied-comes-first = الخيار { $who } متعادل مع { $others }، ويأتي أولًا في { $order }.
count-exhausted-ballots = (أوراق نفدت اختياراتها)
count-then = { $first } ثم { $next }
count-heading-option = الخيار
count-votes = الأصوات
count-round = الجولة { $number }
count-round-round = الجولة { $round }
count-after-round-tied = بعد الجولة { $round } وقع تعادل على أقل الأصوات بين { $tied }؛ وبحسب { $rule } تقرر استبعاد { $leaver }.
count-full-order = الترتيب الكامل: { $order }.
count-over = على { $number }
count-preferred = المفضَّل
count-budget-left = بقي من الميزانية { $amount }.
count-larger-shares-would = زيادة الحصص لن تموّل شيئًا آخر يتسع له الباقي.
count-spend-more-shares = لإنفاق المزيد منها، زيدت الحصص بمقدار { $added } لكل ورقة اقتراع، كما لو كانت الميزانية { $budget }.
count-not-funded = لم يُموَّل: { $names }.
count-equal-scores-decided = تساوت درجات { $tied }، فحُسم الأمر بحسب { $order }.
count-option-costs-supporters = يُموَّل أولًا الخيار الأقل تكلفة على مؤيديه (وعند التساوي، الأسبق في المعرّف)، ما دام المؤيدون قادرين على الدفع من حصصهم.
count-option-highest-score = يُموَّل أولًا الخيار الأعلى درجة، ويُتخطّى ما لا تتسع له الميزانية.
count-option-highest-score-funded = يُموَّل أولًا الخيار الأعلى درجة، إلى أن يأتي خيار لا تتسع له الميزانية.
count-option-needs-score = يحتاج الخيار إلى درجة قدرها { $least }.
count-paid = المدفوع
count-supporters = المؤيدون
count-score = الدرجة
count-funded = مموَّل
count-won = الفوز كان للخيار { $option }
count-comes-next = التالي في الترتيب هو { $option }
count-no-other-option = بقية الخيارات لم ينل أي منها أكثر من نصف الأصوات الصحيحة، وعددها { $valid }
count-no-option-more = الخيارات لم ينل أي منها أكثر من نصف الأصوات الصحيحة، وعددها { $valid }
count-count-shows-one = يعرض هذا الفرز طريقة واحدة لحسم التعادل. هناك طريقة أخرى تعطي نتيجة مختلفة.
count-nobody-elected = لم يُنتخب أحد، لأن { $cause }.
count-nobody-is-elected = لم يُنتخب أحد.
count-hold-run-off-between = أجرِ جولة إعادة بين { $run_off }.
count-elected = منتخَب
count-tied-elected = متعادل، منتخَب
count-tied = متعادل
count-result = النتيجة
count-first-choices-counted = تُفرز الاختيارات الأولى. الحاصل الانتخابي للمقعد هو { $quota ->
    [zero] { $quota } صوت
    [one] صوت واحد
    [two] صوتان
    [few] { $quota } أصوات
    [many] { $quota } صوتًا
   *[other] { $quota } صوت
  }.
count-stage = المرحلة { $number }
count-lost-rounding = (ضاع بالتقريب)
count-same-surplus-decides = تساوى فائض { $tied }؛ ويتحدد ما يُنقل أولًا بحسب { $rule }.
count-tied-fewest-votes = وقع تعادل على أقل الأصوات بين { $tied }؛ ويُحسم بحسب { $rule }.
count-vote-votes-more = تزيد أصوات { $name } على الحاصل الانتخابي بمقدار { $votes ->
    [zero] { $votes } صوت
    [one] صوت واحد
    [two] صوتين
    [few] { $votes } أصوات
    [many] { $votes } صوتًا
   *[other] { $votes } صوت
  }، فتنقل كل ورقة من هذه الأوراق جزءًا من قيمتها.
count-fewest-votes-eliminated = يُستبعد الخيار { $name } لأنه نال أقل الأصوات، وعددها { $votes }.
count-gets-from-ballot-ballots = ينال الخيار { $name } ما قيمته { $gain } من { $ballots ->
    [zero] { $ballots } ورقة
    [one] ورقة واحدة
    [two] ورقتين
    [few] { $ballots } أوراق
    [many] { $ballots } ورقة
   *[other] { $ballots } ورقة
  }
language-sentence = { $words }.
count-vote-votes = { $votes ->
    [zero] { $votes } صوت
    [one] صوت واحد
    [two] صوتان
    [few] { $votes } أصوات
    [many] { $votes } صوتًا
   *[other] { $votes } صوت
  }
count-no-further-choice = لم يبق اختيار آخر في { $ballots ->
    [zero] { $ballots } ورقة
    [one] ورقة واحدة
    [two] ورقتين
    [few] { $ballots } أوراق
    [many] { $ballots } ورقة
   *[other] { $ballots } ورقة
  }، والقيمة { $worth }.
count-stage-stage = المرحلة { $stage }
count-reaches-quota-reach = { $count ->
    [zero] المنتخَبون
    [one] المنتخَب
    [two] المنتخَبان
    [few] المنتخَبون
    [many] المنتخَبون
   *[other] المنتخَبون
  } ببلوغ الحاصل الانتخابي: { $names }.
count-reaches-reach-quota = من { $count ->
    [zero] بلغوا الحاصل الانتخابي وكانوا سيُنتخبون
    [one] بلغ الحاصل الانتخابي وكان سيُنتخب
    [two] بلغا الحاصل الانتخابي وكانا سيُنتخبان
    [few] بلغوا الحاصل الانتخابي وكانوا سيُنتخبون
    [many] بلغوا الحاصل الانتخابي وكانوا سيُنتخبون
   *[other] بلغوا الحاصل الانتخابي وكانوا سيُنتخبون
  }: { $names }.
count-elected-without-quota = { $count ->
    [zero] المنتخَبون
    [one] المنتخَب
    [two] المنتخَبان
    [few] المنتخَبون
    [many] المنتخَبون
   *[other] المنتخَبون
  } دون بلوغ الحاصل الانتخابي، لأن الخيارات الباقية لا تزيد على المقاعد: { $names }.
count-would-elected-without = كان سيجري انتخاب { $names } دون بلوغ الحاصل الانتخابي، لأن الخيارات الباقية لا تزيد على المقاعد.
count-chart-exhausted = لا اختيار آخر
count-answer = الإجابة
count-share-weight = النسبة بحسب الوزن
count-share = النسبة
count-cost = التكلفة ({ $currency })
count-yes = نعم
count-heading-cost = التكلفة
count-every-voter-share = لكل مصوّت حصة من الميزانية، ولا يُموَّل خيار إلا إذا كان مؤيدوه ما زالوا قادرين على دفع تكلفته.
count-only-votes-funded = لا تُعرض إلا أصوات الخيارات المموَّلة.
count-author-chose-only = اختار صاحب المقترح { $voters ->
    [zero] المصوّتين، وعددهم { $voters }
    [one] المصوّت الوحيد
    [two] المصوّتَين الاثنين
    [few] المصوّتين، وعددهم { $voters }
    [many] المصوّتين، وعددهم { $voters }
   *[other] المصوّتين، وعددهم { $voters }
  }.
count-abstained = الممتنعون: { $abstained }.
count-vote-secret-ballots = كان التصويت سريًا: أوراق الاقتراع مشفّرة؛ ولم يراجع الإثباتاتِ بعدُ أحد من خارج المشروع.
count-with-gain = { $votes } (+{ $gained })
count-count = فرز { $id }
count-stage-index = المرحلة { $index }
count-unreadable = تتعذر قراءة هذا الفرز. السبب مذكور في سجل الخادم.
count-votes-count-only-quorum = أصوات تُحتسب في النصاب فقط: { $left_out_count }
count-how-votes-moved = كيف انتقلت الأصوات
count-how-votes-moved-from = كيف انتقلت الأصوات من جولة إلى أخرى. الأرقام نفسها في الجدول أعلاه.
count-no = لا

## decision

decision-no-quorum-too = لم يكتمل النصاب: لم يشارك عدد كافٍ
decision-no-consensus-neither = لا توافق: لم يبلغ أي من الجانبين الحد المطلوب
decision-escalated-policys-arbiter = مُحال: على المحكِّم الذي تحدده اللائحة أن يقرر
decision-halted-too-many = متوقف: كثر المصوّتون المشتبه فيهم، فعلى مسؤول النظام مراجعة التصويت
decision-expired-deadline-passed = انقضت مهلته: فات الموعد قبل فتح التصويت
decision-contested-count-omits-ballots = متنازع عليه: أغفل الفرز أوراق اقتراع
decision-sealed-ballots-still-encrypted = مختوم: ما زالت أوراق الاقتراع مشفّرة

## decisions

decisions-all = الكل
decisions-open = المفتوحة
decisions-decisions = القرارات
decisions-minutes = المحضر
decisions-outcomes = نتائج التنفيذ
decisions-meetings = الاجتماعات
decisions-drafts = المسودات
decisions-there-nothing-here-yet = لا شيء هنا بعد.
decisions-show-older-ones = عرض الأقدم

## delegate

delegate-everything = كل شيء
delegate-critical-proposals = المقترحات المصيرية
delegate-standard-proposals = المقترحات العادية
delegate-scope-decisions = القرارات
delegate-subject-everything = كل شيء
delegate-proposals = كل مقترح { $category }
delegate-decision-proposals = مقترحات القرارات
delegate-proposals-of-type = المقترحات من نوع { $kind }
delegate-maybe-others = { $names }، وربما آخرين
delegate-let-vote-you = هل تفوّض { $to } في التصويت عنك؟
delegate-from-now-vote = من الآن، يُحتسب صوت { $to } على { $subject } عنك أيضًا، ما لم تصوّت بنفسك. لا يسري هذا على التصويتات المفتوحة حاليًا، ولا على التصويتات السرية، ولا على الاعتمادات.
delegate-if-they-let = وإن فوّض هذا العضو غيره، صوّت ذلك الشخص عنك أيضًا.
delegate-reader-cannot-vote-present = العضو { $to } قارئ، ولا يستطيع التصويت حاليًا.
delegate-let-them-vote-me = تفويض بالتصويت عني
delegate-cancel = إلغاء
delegate-let-somebody-vote-you = تفويض من يصوّت عنك
delegate-their-vote-also = يُحتسب صوت المفوَّض عنك أيضًا، ما لم تصوّت بنفسك، وهذا متاح لك دائمًا. وإن فوّض هو غيره، انتقل صوتك كذلك.
delegate-choose-who-votes-you = اختر من يصوّت عنك.
delegate-what = على ماذا؟
delegate-continue = متابعة
delegate-you-must-still = <b>ما زال عليك أن تصوّت بنفسك</b> في { $count ->
    [zero] هذه التصويتات المفتوحة
    [one] هذا التصويت المفتوح
    [two] هذين التصويتين المفتوحين
    [few] هذه التصويتات المفتوحة
    [many] هذه التصويتات المفتوحة
   *[other] هذه التصويتات المفتوحة
  }:
delegate-open-vote-keeps = في التصويت المفتوح يبقى مفوَّضك هو من كان يصوّت عنك عند فتحه. لتتجاوز صوته، صوّت بنفسك:
delegate-votes-you = العضو { $delegate } يصوّت عنك.

## draft

draft-editors = المحررون
draft-by = من إعداد { $owner }
draft-untitled-draft = مسودة بلا عنوان
draft-comment-comments = { $count ->
    [zero] { $count } تعليق
    [one] تعليق واحد
    [two] تعليقان
    [few] { $count } تعليقات
    [many] { $count } تعليقًا
   *[other] { $count } تعليق
  }
draft-open-suggestion-open-suggestions = { $count ->
    [zero] { $count } اقتراح تغيير
    [one] اقتراح تغيير واحد
    [two] اقتراحا تغيير
    [few] { $count } اقتراحات تغيير
    [many] { $count } اقتراح تغيير
   *[other] { $count } اقتراح تغيير
  } قيد النظر
draft-draft-deleted = حُذفت هذه المسودة
draft-owner-manager-deleted-expired = حذفها صاحبها أو أحد المديرين، أو انتهت مدتها.
draft-see-all-drafts = عرض كل المسودات
draft-choose-editors = اختيار المحررين
draft-owner-cannot-submit = لم يعد بإمكان { $owner } تقديم هذه المسودة.
draft-take-over = تولّي المسودة
draft-back = العودة إلى { $title }
draft-editors-change-text = يغيّر المحررون النص، ويقبلون اقتراحات التغيير أو يرفضونها. أنت وحدك من يستطيع تقديم المسودة. وستُذكر أسماؤهم في المقترح.
draft-save-editors = حفظ المحررين
draft-only-owner-can = لا يختار المحررين إلا صاحب المسودة، وذلك إلى حين تقديمها.
draft-kept-copies = النسخ المحفوظة
draft-draft-no-history = ليس للمسودة سجل تغييرات: الكلمات المحذوفة لا تعود. يستطيع المحرر حفظ نسخة من النصوص واستعادتها لاحقًا.
draft-name-copy = اسم النسخة
draft-keep-copy = حفظ نسخة
draft-there-no-copies-yet = لا نسخ بعد.
draft-unnamed-copy = نسخة بلا اسم
draft-kept = حفظها العضو { $author }.
draft-options = الخيارات
draft-replace-texts-draft = هل تضع هذه النسخة مكان نصوص المسودة؟ ستضيع النصوص الحالية، ما لم تكن حفظت نسخة منها.
draft-put-copy-back = استعادة هذه النسخة
draft-draft-these-texts = هذه هي نصوص المسودة الحالية.
draft-delete-copy-everybody = هل تحذف هذه النسخة عند الجميع؟
draft-delete-copy = حذف هذه النسخة
draft-submitted = قُدّمت برقم <a>{ $id }</a>.
draft-draft = <a>مسودة</a> من إعداد { $owner }
draft-draft-by-with-owner-editors = <a>مسودة</a> من إعداد { $owner }، بمشاركة { $editors }
draft-draft-submitted-cannot = قُدّمت هذه المسودة برقم <a>{ $proposal_id }</a>، ولم يعد تغييرها ممكنًا.
draft-some-changes-not-submitted = بعض التغييرات لم تُقدَّم.
draft-they-arrived-too = وصلت بعد فوات الأوان، لذا يختلف النص أدناه عن المقترح.
draft-page-only-shows = هذه الصفحة تعرض المسودة فقط. لتغييرها استخدم { $command }، أو المتصفح الذي انضممت منه.
draft-suggest-change-type = لتقترح تغييرًا اكتبه في النص، والقرار فيه للمحررين.
draft-up-date = محدَّثة
draft-saving = جارٍ الحفظ …
draft-saved-several-servers = محفوظة على عدة خوادم
draft-saved-one-server = محفوظة على خادم واحد
draft-connecting = جارٍ الاتصال …
draft-not-sent-yet = لم يُرسل بعد
draft-your-suggestion-sent = أُرسل اقتراحك
draft-saved-only-device = محفوظة على هذا الجهاز فقط. ستُرسل حالما يستجيب أحد الخوادم.
draft-not-saved-keep = لم تُحفظ. أبقِ هذه الصفحة مفتوحة حتى يستجيب أحد الخوادم.
draft-no-server-answers = لا يستجيب أي خادم. يمكنك مواصلة الكتابة.
draft-server-lacks-your = ليس لدى هذا الخادم آخر تغييراتك. ستبقى في هذه الصفحة حتى تصله.
draft-not-accepted = لم يُقبل: { $refusal }.
draft-this-draft-was-deleted = حُذفت هذه المسودة.
draft-suggest = اقتراح التغيير
draft-discard = إهمال
draft-use-servers-text = استخدام نص هذا الخادم
draft-comment = التعليق على هذا
draft-change-draft-turn-javascript = لتغيير مسودة، فعّل JavaScript.
draft-show-how-text = معاينة النص
draft-there-no-text-yet = لا نص بعد.
draft-how-do-people-answer = كيف يجيب الأعضاء؟
draft-how-long-can = لأي مدة يُفتح التصويت؟
draft-go-submit = المتابعة إلى التقديم
draft-you-choose-other = ستختار بقية الإعدادات في الخطوة التالية، وتراجع كل شيء قبل التوقيع.
draft-suggestions = اقتراحات التغيير
draft-show-decided = عرض ما بُتّ فيه ({ $count })
draft-comments = التعليقات
draft-there-no-comments-yet = لا تعليقات بعد.
draft-comment-some-words = للتعليق على كلمات بعينها، حدّدها في النص.
draft-your-comment = تعليقك
draft-support = الدعم
draft-supporters-not-shown = لا يظهر الداعمون أثناء تصويت مخفي أو سري.
draft-withdraw-my-support = سحب دعمي
draft-support-draft = دعم هذه المسودة
draft-this-draft = هذه المسودة
draft-only-members-your = لا يراها إلا أعضاء مجموعتك، ولا شيء فيها موقَّع.
draft-deleted-unless-somebody-changes = ستُحذف في { $day }، ما لم يغيّرها أحد.
draft-deleted = ستُحذف في { $day }.
draft-delete-draft-everybody = هل تحذف هذه المسودة مع تعليقاتها عند الجميع؟ لا يمكن التراجع عن ذلك.
draft-delete-draft = حذف هذه المسودة
draft-drafts = المسودات
draft-draft-members-write = في المسودة يكتب الأعضاء مقترحًا معًا قبل أن يقدّمه صاحبها. يستطيع كل من في مجموعتك قراءتها والتعليق عليها واقتراح تغييرات.
draft-title-new-draft = عنوان المسودة الجديدة
draft-start-draft = بدء مسودة
draft-there-no-drafts-yet = لا مسودات بعد.
draft-being-written = قيد الكتابة
draft-text-yours-only-device = نصك هذا موجود على هذا الجهاز فقط
draft-could-not-saved = تعذّر حفظه. انسخ ما زلت تحتاج إليه.
draft-remove-from-device = إزالته من هذا الجهاز

## effect

effect-effect = الأثر
effect-author-expects = ما يتوقعه صاحب المقترح:
effect-report-due = يحين موعد التقرير في { $at }.
effect-report-due-after = يحين موعد التقرير بعد { $time } من انتهاء التصويت.
effect-reports-had-intended-effect = يفيد تقرير { $by } بأن القرار حقق الأثر المقصود.
effect-reports-did-not = يفيد تقرير { $by } بأن القرار لم يحقق الأثر المقصود.
effect-report-effect = تقديم تقرير عن الأثر
effect-conflict = تمت الموافقة عليه لكنه لم يغيّر شيئًا، لأن { $later } غيّر الشيء نفسه في هذه الأثناء
parameter-unset = (غير محدد)
parameter-sets-from-to = يغيّر { $name } من { $from } إلى { $to }
parameter-sets-to = يضبط { $name } على { $to }
parameter-if-version = إذا كان { $name } لا يزال في الإصدار { $version }
parameter-overwrites = حتى لو غيّره اقتراح لاحق
effect-only-looks-like-change = يبدو هذا تغييرًا في المنظومة، لكنه لا يغيّر شيئًا في Aegis
effect-unknown-document = لا يستطيع هذا الإصدار من Aegis معرفة ما يفعله المقترح
effect-committee = إن قُبل، تغيّرت اللجنة التي تصدّق كل القرارات
effect-deciders = إن قُبل، صار القرار لأعضاء آخرين في كل ما يمس جميع المجموعات
effect-meeting-rules = إن قُبل، اتخذت اجتماعات هذه المجموعة قراراتها وفق هذه القواعد، وبنصاب خاص بها
effect-signing-keys = إن قُبل، حصلت كل جهة توقيع على مفتاح جديد
effect-experiment = إن قُبل، سمحت المنظومة بميزة تجريبية أو منعتها
effect-policies = إن قُبل، سرت قواعد جديدة على المقترحات اللاحقة
effect-category-policy = إن قُبل، سرت لائحة أخرى على مقترحات إحدى الفئات
effect-module = إن قُبل، سجّلت المنظومة تفعيل وحدة برمجية أو تعطيلها
effect-report-weights = إن قُبل، حُسبت قوة التصويت من التقارير اللاحقة بأوزان أخرى
effect-rollback = إن قُبل، جرى التراجع عن تغييرات { $target }
effect-agent-active = إن قُبل، استعاد العضو { $target } حقوقه
effect-agent-removed = إن قُبل، أُزيل العضو { $target }
effect-agent-restricted = إن قُبل، قُيّدت حقوق العضو { $target }
effect-agent-quarantined = إن قُبل، وُضع العضو { $target } تحت الحجر
effect-agent-escalated = إن قُبل، أُحيل أمر العضو { $target } إلى جهة أعلى
effect-agent-terminated = إن قُبل، أُنهيت عضوية { $target }

## election

election-no-other-option-vote = بقية الخيارات لم تنل أي صوت
election-no-other-option = بقية الخيارات لم ينل أي منها الأغلبية اللازمة
election-no-other-option-ahead = بقية الخيارات لم يتقدم أي منها على خيار «لا أحد من هؤلاء»
election-wins = فوز { $winner }
election-tie-between = تعادل بين { $tied }
election-wins-by-rule = فوز { $winner } بحسب قاعدة التعادل
election-could-have-won = لو حُسم التعادل على نحو آخر لأمكن فوز { $others }.
election-seats-filled = شُغل من المقاعد { $filled } من { $seats }
election-seats-filled-tie = شُغل من المقاعد { $filled } من { $seats }، مع تعادل
election-wins-winner = الفوز من نصيب { $winner }.
election-elected = جرى انتخاب: { $names }.
election-seat-stays-seats = يبقى { $seats ->
    [zero] { $seats } مقعد شاغرًا
    [one] مقعد واحد شاغرًا
    [two] مقعدان شاغرين
    [few] { $seats } مقاعد شاغرة
    [many] { $seats } مقعدًا شاغرًا
   *[other] { $seats } مقعد شاغرًا
  }، لأن { $reason }.
election-tied = وقع تعادل بين { $tied }.
election-tied-seat-seats = وقع تعادل بين { $tied } على { $seats ->
    [zero] المقاعد، وعددها { $seats }
    [one] المقعد
    [two] المقعدين
    [few] المقاعد، وعددها { $seats }
    [many] المقاعد، وعددها { $seats }
   *[other] المقاعد، وعددها { $seats }
  }.
election-tied-last-seat-seats = وقع تعادل بين { $tied } على { $seats ->
    [zero] آخر { $seats } مقعد
    [one] المقعد الأخير
    [two] المقعدين الأخيرين
    [few] آخر { $seats } مقاعد
    [many] آخر { $seats } مقعدًا
   *[other] آخر { $seats } مقعد
  }.
election-vote-tie-decides-nothing = في هذا التصويت لا يحسم التعادل شيئًا.
election-rule-ties-wins = بحسب قاعدة التعادل، الفوز من نصيب { $names }.
election-rule-ties-elected = { $count ->
    [zero] المنتخَبون
    [one] المنتخَب
    [two] المنتخَبان
    [few] المنتخَبون
    [many] المنتخَبون
   *[other] المنتخَبون
  } بحسب قاعدة التعادل: { $names }.
election-tie-decides-nothing = التعادل لا يحسم شيئًا.
election-if-nothing-else = إن لم يفصل شيء آخر بين الخيارات المتعادلة، فاز الأسبق في القائمة.
election-if-nothing-else-separates = إن لم يفصل شيء آخر بين الخيارات المتعادلة، فازت بهذا الترتيب: { $order }.

## export

export-export-everything = تصدير كل شيء
export-only-members-can = لا يستطيع تصدير بيانات المجموعة هنا إلا أعضاؤها.
export-export-your-groups = يضم ملف التصدير أعضاء مجموعتك ومقترحاتها ومسوداتها وتعليقاتها ومحاضرها وقراراتها، مع أوراق الاقتراع الموقَّعة. يستطيع أي شخص فحصه دون هذا الموقع. ولا يضم الإجابات المخفية عنك.
export-decisions-whose-ballots = قرارات حُذفت أوراق اقتراعها: { $decisions_without_ballots }. لا توجد هذه الأوراق إلا في ملف تصدير سابق، فاحتفظ به أيضًا.
export-your-group-too = بيانات مجموعتك أكبر من أن تُنزَّل دفعة واحدة. هذا الأمر لا حد له:
export-save-export = حفظ ملف التصدير
export-can-take-minute = قد يستغرق هذا دقيقة. يبيّن الملف كيف صوّت كل شخص، فاحفظه في مكان آمن.
export-check = فحص الملف
export-unpack-file-get = فكّ ضغط الملف. احصل على الملف { $file } من شخص تثق به، ثم شغّل:

## follow-up

follow-up-what-you-can-do = ما يمكنك فعله
follow-up-appeal-against-decision = الطعن في هذا القرار
follow-up-possible-until = هذا متاح حتى { $until }.
follow-up-cancel-proposal = إلغاء هذا المقترح
follow-up-propose-copy = اقتراح نسخة منه

## fork

cluster-fork-detail = كذبت إحدى العقد، أو أُعيدت إلى نسخة أقدم من بياناتها.
cluster-forked = تشعّب سجل المنظومة.
cluster-gigabytes = { $size } غيغابايت
cluster-free-disk = المساحة الحرة
cluster-version = الإصدار
cluster-what-to-do = ما العمل
cluster-page-cut-off = لا تتلقى هذه الصفحة ردًا من { $node }.
cluster-try-other-node = تعرض الحالة في { $now }. قد تعرف عقدة أخرى أكثر.
cluster-raft-log = السجل (Raft)
cluster-pbft-committee = اللجنة (PBFT)
cluster-leads-in-term = تقود { $node } في الولاية { $term }.
cluster-nobody-leads-in-term = لا تقود أي عقدة في الولاية { $term }.
cluster-committed-up-to = حفظت الأغلبية السجل حتى القيد { $entry }.
cluster-newest-entry = أحدث قيد
cluster-seat = المقعد
cluster-primary = الرئيسي
cluster-signing = يوقّع
cluster-last-signed = آخر توقيع
cluster-signatures-needed = المقاعد اللازمة لتوقيع كل قرار: { $quorum } من { $seats }.
cluster-epoch-and-view = هذه الحقبة { $epoch }، والمنظور { $view }.
cluster-waiting-for-certificate = بانتظار الشهادة: { $count }
cluster-last-minutes = الدقائق الأخيرة
cluster-certificates = الشهادات

## home

home-nothing-open-voting = لا شيء مفتوح للتصويت
home-open-votes = التصويتات المفتوحة
home-more-votes-open = هناك تصويتات أخرى مفتوحة
home-many-things-wait-you = في انتظارك أمور كثيرة
home-nothing-waits-you = لا شيء في انتظارك
home-one-thing-waits = في انتظارك { $count ->
    [zero] { $count } أمر
    [one] أمر واحد
    [two] أمران
    [few] { $count } أمور
    [many] { $count } أمرًا
   *[other] { $count } أمر
  }
home-votes-you-unless = العضو { $delegate } يصوّت عنك ما لم تصوّت بنفسك.
home-asks-your-approval = طلب من { $person } ينتظر اعتمادك.
home-asks-approval = طلب اعتماد من { $person }.
home-administrator-proposes = مقترح من مسؤول النظام.
home-proposes = مقترح من { $person }.
home-approval = اعتماد
home-vote-now-meeting = صوّت الآن في الاجتماع
home-kind-vote = تصويت
home-voted = صوّت { $voted } من { $size }
home-your-group-will = ستُحذف مجموعتك مع كل قراراتها في { $at }. حتى ذلك الحين يستطيع أحد المالكين إيقاف الحذف، ويمكنك <a>حفظ نسخة</a>.
home-you-will-find = ستجد هنا التصويتات وطلبات الاعتماد.
home-see-all-decisions = عرض كل القرارات
home-until = حتى { $until }
home-see-all-open-votes = عرض كل التصويتات المفتوحة
home-meetings = الاجتماعات
home-you-voted = ما صوّتَّ عليه
home-ballots-lost = أضاعت الاستعادة أصواتك على هذه المقترحات
home-you-can-read = يمكنك قراءة هذه، لكن القرار فيها لغيرك.
home-decided-lately = قرارات حديثة
home-propose-something = تقديم مقترح
home-do-you-want = هل تريد أن نبلغك عند فتح تصويت؟
home-enter-your-address = أدخل عنوان بريدك
home-you-can-read-what = يمكنك قراءة ما هو متاح للجميع. للتصويت، افتح رابط دعوتك في هذا المتصفح. إن كنت سجّلت الخروج، أو كان لديك رمز استرداد، فانتقل إلى <a>مفاتيحك</a>.
home-did-you-come = هل جئت من برنامج بريد؟ قد يكون له متصفح خاص به. انسخ الرابط إلى المتصفح الذي انضممت منه.

## invite

invite-invite-people = دعوة أشخاص
invite-here-only-operator = لا يدعو الأشخاص هنا إلا المشغِّل.
invite-only-owners-managers = لا يدعو الأشخاص إلا المالكون والمديرون.
invite-see-members = عرض الأعضاء
invite-invited = المدعوون: { $invited }.
invite-links-go-out-mail = روابط تُرسل بالبريد: { $mailed }.
invite-send-each-link = أرسل كل رابط أدناه إلى صاحبه دون غيره: من يفتحه ينضم بهذا الاسم.
invite-download-links-table = تنزيل الروابط في جدول
invite-names = الأسماء
invite-one-person-each = شخص واحد في كل سطر. يمكنك إضافة عنوان بريد، مثل: ليلى حسن, layla@example.org
invite-list-members = أو قائمة بالأعضاء
invite-excel-file-xlsx = ملف Excel بصيغة xlsx أو ملف CSV، حتى 20 ميغابايت.
invite-encoding = ترميز ملف CSV
invite-change-encoding-if-refused = لا تغيّره إلا إذا رُفض الملف. ثم تحقّق من أن الأسماء تظهر صحيحة.
invite-check-before-you-invite = مراجعة قبل الدعوة
invite-nobody-invited-yet = لم يُدعَ أحد بعد
invite-lines-correct-first = أسطر يجب تصحيحها أولًا: { $problems }
invite-invite = ستجري دعوتهم
invite-invited-before = سبقت دعوتهم
invite-members-already = أعضاء بالفعل
invite-name = الاسم
invite-what-happens = ما سيحدث
invite-gets-link = يحصل على رابط
invite-link-already = لديه رابط بالفعل
invite-member-already = عضو بالفعل
invite-removed-gets-no-link = أُزيل سابقًا، ولن يحصل على رابط
invite-weight = الوزن { $weight }
invite-table-shows-only = يعرض الجدول الصفوف الأولى فقط.
invite-button = دعوة
invite-these-other-people = هؤلاء آخرون بالأسماء نفسها
invite-removed-back = دعوة الأعضاء المُزالين من جديد
invite-back = رجوع
invite-not-joined-yet = لم ينضموا بعد: { $waiting }
invite-search-name = البحث بالاسم
invite-invited-by-on-asker-created = دعوة من { $asker } في { $created }.
invite-new-key-asked = ورد من { $asker } طلب مفتاح جديد في { $created }.
invite-link-works-until = الرابط صالح حتى { $until }.
invite-link-expired = انتهت صلاحية الرابط.
invite-goes-out-mail = سيُرسل بالبريد.
invite-not-mailed-address = لم يُرسل بالبريد: سبق أن تلقى هذا العنوان رسالته الوحيدة.
invite-not-mailed-todays = لم يُرسل بالبريد: نفدت رسائل اليوم. ادعُ الأشخاص أنفسهم مرة أخرى غدًا.
invite-not-mailed-address-not = لم يُرسل بالبريد: العنوان غير صالح.
invite-show-message = عرض الرسالة
invite-copy-message = نسخ الرسالة
invite-create-new-link = هل تنشئ رابطًا جديدًا؟ سيتوقف الرابط السابق عن العمل.
invite-new-link = رابط جديد
invite-revoke-link-stops = هل تبطل هذا الرابط؟ سيتوقف عن العمل فورًا.
invite-revoke = إبطال
invite-copied = تم النسخ.
invite-these-first-search = هذه أولى النتائج من أصل { $matches }. ابحث لتجد غيرها.
invite-nobody-name-waiting = لا ينتظر أحد بهذا الاسم.
invite-joined = انضموا: { $joined }
invite-these-joined-last = هؤلاء آخر من انضم.
invite-see-all-members = عرض كل الأعضاء
invite-turn-javascript-page = فعّل JavaScript لهذه الصفحة. متصفحك يوقّع طلباتك، ومفتاحه لا يغادره أبدًا.
invite-browser-does-not = لا يعرف هذا المتصفح عنوان الانضمام. أدخل العنوان أولًا في صفحة <a>مفاتيحك</a>.
invite-service-creates-links = خدمة إنشاء الروابط لا تستجيب. حاول مجددًا بعد قليل.
invite-language = لغة الدعوات

## inviting

inviting-operator = المشغِّل
invite-message =
    مرحبًا { $name }،

    ندعوك إلى التصويت في { $group }. افتح هذا الرابط على الهاتف أو الحاسوب الذي تريد التصويت منه، واختر «انضمام». الرابط لك وحدك، وهو صالح حتى { $until }.

    { $link }
keys-replacement-message =
    مرحبًا { $name }،

    بهذا الرابط يمكنك التصويت في { $group } من جديد. افتحه على هاتفك أو حاسوبك الجديد. الرابط لك وحدك، ويعمل جهازك الجديد بعد يومين من فتحه.

    { $link }

## join

join-use-recovery-code = استخدام رمز استرداد
join-join = الانضمام إلى { $cluster }
join-turn-javascript-browser = فعّل JavaScript ليتمكن هذا المتصفح من حفظ مفتاحك.
join-copy-whole-address = أو انسخ عنوان هذه الصفحة كاملًا وشغّل { $command }.
join-page-open-inside = هذه الصفحة مفتوحة داخل { $app }
join-your-key-would = سيبقى مفتاحك في هذا التطبيق، ولن تستطيع التصويت من متصفحك المعتاد. اختر <b>فتح في المتصفح</b> من قائمة التطبيق، أو انسخ الرابط إلى متصفحك المعتاد.
join-you-join = ستنضم باسم <b>{ $name }</b>.
join-you-add-device = ستضيف هذا الجهاز باسم <b>{ $name }</b>. يمكن التصويت منه بعد يوم واحد. وحتى ذلك الحين يمكنك رفضه من جهازك الآخر.
join-link-gives-new = يمنح هذا الرابط <b>{ $name }</b> مفتاحًا جديدًا بدل مفتاح مفقود. يعمل المفتاح بعد يومين. وحتى ذلك الحين يمكن رفضه من أي جهاز من أجهزتك السابقة.
join-there-no-password = لا توجد كلمة مرور. يحفظ هذا المتصفح مفتاحًا لك، ويوقّع به أصواتك.
join-somebody-else-uses = يستخدم شخص آخر هذا المتصفح أيضًا. سيبقى المفتاحان هنا، وتبدّل بينهما في صفحة <b>مفاتيحك</b>. وعندئذ يستطيع كل منكما التصويت باسم الآخر.
join-button = انضمام
join-join-here-anyway = الانضمام هنا رغم ذلك
join-join-browser-which = انضم من المتصفح الذي ستصوّت منه. نافذة التصفح الخاص تنسى المفتاح، وقد يكون لتطبيق البريد متصفح خاص به.
join-recovery-code = رمز الاسترداد
join-recovery-code-26 = يتكون رمز الاسترداد من 26 حرفًا ورقمًا. تأكد أنك كتبتها كلها.
join-code-does-not = هذا الرمز لا يعمل. راجع كل حرف، واكتب معرّفك أيضًا إن كان مذكورًا بجانب الرمز. الرمز الذي أُبطل لا يعمل مرة أخرى أبدًا.
join-page-cannot-find = لا تستطيع هذه الصفحة معرفة صاحب هذا الرمز. اكتب المعرّف المذكور بجانب رمزك.
join-your-id = معرّفك
join-use-code = استخدام هذا الرمز
join-without-code-ask = إن لم يكن لديك رمز، فاطلب رابطًا جديدًا ممن دعاك. تبقى أصواتك السابقة صحيحة.
join-code-right = هذا الرمز صحيح.
join-code-right-but = هذا الرمز صحيح، لكن مدة انتظاره لم تنتهِ بعد.
join-you-do-not = لا تحتاج إليه الآن، لأن في هذا المتصفح <a>مفتاحًا لك</a>.
join-one-moment = لحظة …
join-you-joined = تم انضمامك.
join-your-key-wait = مفتاحك في مدة انتظار
join-works-from = يعمل ابتداءً من <b>{ $from }</b>.
join-you-can-close = يمكنك إغلاق هذه الصفحة. بعد ذلك الموعد افتح أي صفحة من { $cluster } في هذا المتصفح، وستتمكن من التصويت.
join-delay-gives-you = تمنحك هذه المهلة وقتًا لرفض مفتاح ليس لك. إن كان هناك تصويت ينتهي قبلها، فاطلب ممن يشغّل هذا الموقع أن يعتمد مفتاحك الآن.
join-link-no-invitation = ليس في هذا الرابط دعوة. افتح الرابط الذي وصلك كاملًا، بما فيه الجزء الذي بعد { $code }. إن سبق أن ضغطت «انضمام»، فافتح الرابط مجددًا في هذا المتصفح.
join-invitation-expired-ask = انتهت صلاحية هذه الدعوة. اطلب دعوة أخرى.
join-link-expired-create = انتهت صلاحية هذا الرابط. أنشئ رابطًا آخر من جهازك الآخر.
join-invitation-used-already = سبق استخدام هذه الدعوة في متصفح آخر. صوّت من هناك، أو اطلب دعوة أخرى.
join-if-you-joined = إن سبق لك الانضمام، فيمكنك <a>استخدام رمز الاسترداد</a>.
join-you-could-not-join = تعذّر انضمامك: { $refusal }.
join-server-does-not = الخادم لا يستجيب الآن. لم يضع شيء: حاول مجددًا بعد قليل من هذا المتصفح.
join-clock-device-wrong = ساعة هذا الجهاز غير مضبوطة. تشير إلى { $device-time }، والوقت الصحيح { $true-time }. فعّل الضبط التلقائي للتاريخ والوقت في إعدادات الجهاز، وحاول مجددًا.
join-try-again = إعادة المحاولة
join-link-made-another = أُنشئ هذا الرابط لموقع آخر. أبلغ من دعاك.
join-browser-too-old = هذا المتصفح أقدم من أن ينشئ مفتاحًا. حدّثه، أو افتح هذه الصفحة في Chrome 137 أو Edge 137 أو Firefox 136 أو Safari 17 أو إصدار أحدث.
join-browser-cannot-keep = لا يستطيع هذا المتصفح حفظ مفتاح. استخدم نافذة عادية بدل نافذة التصفح الخاص، واسمح بملفات تعريف الارتباط لهذا الموقع. إن كان جهاز iPhone في نمط المنع (Lockdown Mode)، فاستثنِ هذا الموقع منه. ويلزم في Firefox الإصدار 136 أو أحدث.
join-browsers-only-keep = لا تحفظ المتصفحات المفاتيح إلا لصفحات HTTPS. اطلب ممن يشغّل { $cluster } عنوانًا أوله { $code }.
join-copy-link-another-browser = نسخ الرابط لمتصفح آخر
join-copied = تم النسخ.
join-browser-does-not = لا يسمح هذا المتصفح للصفحات بالنسخ.

## joining

joining-key = هذا المفتاح

## keys

keys-your-recovery-code = رمز الاسترداد الخاص بك
keys-make-recovery-code = لإنشاء رمز استرداد، فعّل JavaScript.
keys-server-does-not = الخادم لا يستجيب الآن. حاول مجددًا بعد قليل.
keys-browser-no-key = ليس في هذا المتصفح مفتاح لك. انتقل إلى <a>مفاتيحك</a>.
keys-making-your-code = جارٍ إنشاء رمزك …
keys-you-can-vote = يمكنك الآن التصويت من هذا المتصفح. إن فقدت هذا الجهاز أو حذفت بيانات المتصفح، أتاح لك رمز الاسترداد التصويت من جديد. وإن كان لديك رمز من قبل فهو ما زال يعمل.
keys-make-a-recovery-code = إنشاء رمز استرداد
keys-not-now = ليس الآن
keys-browser-can-forget = قد ينسى المتصفح مفتاحك، كأن تغيب عن الموقع أسبوعًا. بهذا الرمز يمكنك التصويت من جديد. اطبعه، أو دوّنه، أو انسخه إلى مدير كلمات المرور لديك.
keys-recovery-code = رمز الاسترداد باسم <b>{ $name }</b> في { $title }
keys-use-open = لاستخدامه، افتح <b>{ $address }</b>
keys-works-from = يعمل ابتداءً من { $from }.
keys-whoever-code-can = من يملك هذا الرمز يستطيع التصويت باسمك. أبقِه سرًا.
keys-if-page-asks = إن طلبت الصفحة معرّفك: { $agent_id }
keys-copy = نسخ
keys-print = طباعة
keys-copied-paste-where = تم النسخ. الصقه في مكان تجده فيه لاحقًا.
keys-i-saved-code = حفظتُ الرمز
keys-after-code-never = بعد ذلك لن يُعرض الرمز أبدًا.
keys-clock-device-wrong = ساعة هذا الجهاز غير مضبوطة، فلا يمكنك تسجيل الدخول. فعّل الضبط التلقائي للتاريخ والوقت، وأعد تحميل هذه الصفحة.
keys-key-browser-does = لم يعد المفتاح الذي في هذا المتصفح يعمل. ربما أُبطل. انتقل إلى <a>مفاتيحك</a>.
keys-key-lost-in-restore = استُعيدت المنظومة إلى وقت يسبق حصول هذا المتصفح على مفتاحه. افتح دعوتك من جديد أو اطلب دعوة جديدة.
keys-you-no-longer = لم تعد عضوًا. للعودة، اطلب دعوة جديدة.
keys-browser-your-key = مفتاحك في هذا المتصفح، لكن تعذّر تسجيل الدخول لأن الخادم لا يستجيب.
keys-your-key-does = مفتاحك لا يعمل بعد.
keys-see-why = معرفة السبب
keys-new-device-recovery = قريبًا سيتمكن جهاز جديد أو رمز استرداد جديد من التصويت باسمك. إن لم تكن أنت من أضافه، <a>فارفضه</a>.
keys-browser-may-forget = قد ينسى هذا المتصفح مفتاحك.
keys-save-recovery-code = حفظ رمز استرداد
keys-server-does-not-answer = الخادم لا يستجيب الآن. أعد تحميل الصفحة بعد قليل.
keys-you-take-part = أنت تشارك باسم <b>{ $name }</b>. لكل جهاز من أجهزتك مفتاح خاص به.
keys-these-pages-sign = توقّع هذه الصفحات بملف مفتاحك؛ ولإبطال مفتاح استخدم { $command }.
keys-you-new-key = لديك مفتاح جديد
keys-asked-worked-if = صدر بطلب من { $asked_by }، وهو يعمل منذ { $used_at }. إن كان لك فأبطل الجهاز الذي فقدته. وإن لم يكن لك فأبطله، وأبلغ من يشغّل هذا الموقع.
keys-i-checked-my-devices = راجعتُ أجهزتي
keys-did-you-ask = هل طلبت مفتاحًا جديدًا؟
keys-asked-one-you = ورد من { $asked_by } طلب مفتاح لك في { $asked_at }. يعمل المفتاح بعد يومين من فتح أي شخص رابطه، ويمكن عندئذ التصويت به باسمك. إن رفضته، فلن يستطيع أي مالك طلب مفتاح آخر لمدة 30 يومًا.
keys-refuse-new-key = رفض المفتاح الجديد
keys-browser = هذا المتصفح
keys-device = جهاز
keys-from-link-which = من رابط طلبه أحد المالكين.
keys-added = أُضيف في { $since }.
keys-key = المفتاح { $id }
keys-rename = تغيير الاسم
keys-name-device = اسم هذا الجهاز
keys-save = حفظ
keys-revoke = إبطال
keys-revoke-can-never = هل تبطل { $device }؟ لن يمكن التصويت به بعد ذلك أبدًا. تبقى الأصوات التي أُدلي بها منه صحيحة.
keys-yes-revoke = نعم، أبطله
keys-join-open-link = للانضمام، افتح رابط دعوتك في هذا المتصفح. إن كنت انضممت من متصفح آخر، فأضف هذا المتصفح من صفحة <b>مفاتيحك</b> هناك.
keys-you-signed-out = سجّلتَ الخروج
keys-your-key-still-browser = ما زال مفتاحك في هذا المتصفح.
keys-sign = تسجيل الدخول
keys-keys-wait = مفاتيح في الانتظار
keys-if-you-did = إن كان بين هذه المفاتيح مفتاح لم تضفه أنت، فارفضه.
keys-waits = في الانتظار
keys-works-from-from = يعمل ابتداءً من { $from }
keys-refuse = رفض
keys-another-device = جهاز آخر
keys-scan-qr-code = امسح رمز QR بالجهاز الآخر، أو افتح رابطًا عليه. يمكن التصويت من الجهاز بعد يوم واحد.
keys-qr-code-link = رمز QR للرابط
keys-works-10-minutes = هذا صالح لمدة 10 دقائق. لا تُطلع عليه أحدًا.
keys-link-other-device = رابط الجهاز الآخر
keys-copied = تم النسخ.
keys-add-device = إضافة جهاز
keys-you-no-recovery-code = ليس لديك رمز استرداد.
keys-you-not-saved = لم تحفظ رمز الاسترداد بعد.
keys-if-browser-loses = إن فقد هذا المتصفح مفتاحه، أتاح لك رمز مدوَّن على ورقة التصويت من جديد.
keys-you-code-if = لديك رمز. إن فقدته فأنشئ رمزًا آخر وأبطل القديم أعلاه. يعمل الرمز الجديد بعد يوم واحد.
keys-get-recovery-code = الحصول على رمز استرداد
keys-another-device-new = جهاز آخر، أو رمز استرداد جديد
keys-browser-needs-address = يحتاج المتصفح لذلك إلى عنوان خدمة التسجيل: وهو الجزء الذي يسبق { $code } في رابط أي دعوة.
keys-address = العنوان
keys-continue = متابعة
keys-others-who-use-browser = آخرون يستخدمون هذا المتصفح
keys-switch = التبديل إلى { $person }
keys-key-waits-browser = مفتاح { $person } في الانتظار في هذا المتصفح.
keys-see-whether-works-yet = التحقق هل صار يعمل
keys-whoever-can-use = كل من يستطيع استخدام هذا المتصفح يستطيع التصويت باسمك. لمشاركته مع عضو آخر، افتح دعوته هنا، أو <a>استخدم رمز الاسترداد الخاص به</a>.
keys-sign-out = تسجيل الخروج
keys-after-you-sign = بعد تسجيل الخروج لا تعرض الصفحات إلا ما هو متاح للجميع. ويبقى مفتاحك في هذا المتصفح.
keys-delete-your-key = حذف مفتاحك من هذا المتصفح
keys-without-another-device = من دون جهاز آخر أو رمز استرداد، لن تستطيع التصويت حتى تحصل على رابط جديد.
keys-yes-delete-key = نعم، احذف المفتاح
keys-help-lost-device = مساعدة { $person } بعد فقدان جهاز
keys-another-device-recovery = إن كان لدى العضو جهاز آخر أو رمز استرداد فلا يحتاج إلى مساعدة. وإلا فيمكنك إنشاء رابط بديل.
keys-whoever-opens-link = من يفتح الرابط يستطيع التصويت باسم { $person }.
keys-first-make-sure = لذا تأكد أولًا أن الطلب من العضو نفسه حقًا، كأن تتصل به على رقم تعرفه.
keys-new-device-works = يعمل الجهاز الجديد بعد يومين من فتح الرابط. وحتى ذلك الحين يعرض كل جهاز سابق للعضو تحذيرًا، ويمكن رفض الجهاز الجديد منه. يرى كل الأعضاء أنك من طلبه.
keys-create-replacement-link = إنشاء رابط بديل
keys-cancel = إلغاء
keys-send-message = أرسل هذه الرسالة إلى { $person }
keys-take-back-revoke = للتراجع، أبطل الرابط من صفحة <a>دعوة أشخاص</a>.

## languages

languages-language = اللغة
page-translated-by-model = ترجم هذه الصفحات نموذج لغوي، ولم يراجعها أحد من الناطقين بالعربية. عند الشك، <a>اقرأها بالإنجليزية</a>.

## letter

letter-draft-comments-subject = تعليقات جديدة على المسودة { $id }
letter-comments-subject = تعليقات جديدة على { $id }
letter-draft-suggestions-subject = اقتراحات تغيير جديدة على المسودة { $id }
letter-suggestions-subject = اقتراحات تغيير جديدة على { $id }
letter-draft-both-subject = تعليقات واقتراحات تغيير جديدة على المسودة { $id }
letter-both-subject = تعليقات واقتراحات تغيير جديدة على { $id }
letter-draft-comments-added = أضاف آخرون { $comments ->
    [zero] { $comments } تعليق
    [one] تعليقًا واحدًا
    [two] تعليقين
    [few] { $comments } تعليقات
    [many] { $comments } تعليقًا
   *[other] { $comments } تعليق
  } إلى المسودة { $id }.
letter-comments-added = أضاف آخرون { $comments ->
    [zero] { $comments } تعليق
    [one] تعليقًا واحدًا
    [two] تعليقين
    [few] { $comments } تعليقات
    [many] { $comments } تعليقًا
   *[other] { $comments } تعليق
  } إلى { $id }.
letter-draft-suggestions-added = أضاف آخرون { $suggestions ->
    [zero] { $suggestions } اقتراح تغيير
    [one] اقتراح تغيير واحدًا
    [two] اقتراحَي تغيير
    [few] { $suggestions } اقتراحات تغيير
    [many] { $suggestions } اقتراح تغيير
   *[other] { $suggestions } اقتراح تغيير
  } إلى المسودة { $id }.
letter-suggestions-added = أضاف آخرون { $suggestions ->
    [zero] { $suggestions } اقتراح تغيير
    [one] اقتراح تغيير واحدًا
    [two] اقتراحَي تغيير
    [few] { $suggestions } اقتراحات تغيير
    [many] { $suggestions } اقتراح تغيير
   *[other] { $suggestions } اقتراح تغيير
  } إلى { $id }.
letter-draft-both-added = أضاف آخرون { $comments ->
    [zero] { $comments } تعليق
    [one] تعليقًا واحدًا
    [two] تعليقين
    [few] { $comments } تعليقات
    [many] { $comments } تعليقًا
   *[other] { $comments } تعليق
  } و{ $suggestions ->
    [zero] { $suggestions } اقتراح تغيير
    [one] اقتراح تغيير واحدًا
    [two] اقتراحَي تغيير
    [few] { $suggestions } اقتراحات تغيير
    [many] { $suggestions } اقتراح تغيير
   *[other] { $suggestions } اقتراح تغيير
  } إلى المسودة { $id }.
letter-both-added = أضاف آخرون { $comments ->
    [zero] { $comments } تعليق
    [one] تعليقًا واحدًا
    [two] تعليقين
    [few] { $comments } تعليقات
    [many] { $comments } تعليقًا
   *[other] { $comments } تعليق
  } و{ $suggestions ->
    [zero] { $suggestions } اقتراح تغيير
    [one] اقتراح تغيير واحدًا
    [two] اقتراحَي تغيير
    [few] { $suggestions } اقتراحات تغيير
    [many] { $suggestions } اقتراح تغيير
   *[other] { $suggestions } اقتراح تغيير
  } إلى { $id }.
letter-if-you-did = إن لم تكن تنتظر هذه الرسالة فتجاهلها. لن تصلك رسالة أخرى.
letter-invitation-subject = أنت مدعو إلى التصويت
letter-invitation =
    دعتك مجموعة تصوّت على موقع { $site }.

    1. للانضمام، افتح هذا الرابط في المتصفح الذي تريد التصويت منه. يعمل الرابط مرة واحدة، فلا تمرّره إلى غيرك:

    { $link }

    2. إن أردت أن تصلك رسالة عند فتح تصويت، فافتح بعد ذلك هذا الرابط في المتصفح نفسه:

    { $confirm }
letter-confirmation-subject = أكّد عنوان بريدك
letter-confirmation =
    طلب شخص أن تصله على هذا العنوان رسائل عن التصويتات في { $site }. إن كنت أنت، فافتح هذا الرابط واختر «تأكيد»:

    { $confirm }
letter-key-requested-subject = طلب أحدهم مفتاحًا جديدًا باسمك
letter-key-requested =
    طلب أحد مالكي مجموعتك مفتاحًا بديلًا لك. من يحصل على هذا المفتاح يستطيع التصويت باسمك. يمكن أن يعمل بعد يومين، أو قبل ذلك إن اعتمده المشغِّل.

    إن كنت فقدت جهازك وطلبت المساعدة، فلا يلزمك فعل شيء. وإلا فارفض المفتاح الآن في صفحة «مفاتيحك»، من المتصفح الذي تصوّت منه:

    { $keys }
letter-key-added-subject = مفتاح جديد يستطيع التصويت باسمك
letter-key-added =
    صار بإمكان جهاز جديد أو رمز استرداد جديد التصويت باسمك.

    إن كان لك، فلا يلزمك فعل شيء. وإلا فأبلغ من يشغّل { $site }، وراجع تصويتاتك المفتوحة، وأبطل المفتاح في صفحة «مفاتيحك»:

    { $keys }
letter-erasure-subject = ستُمحى نصوصك وعنوان بريدك
letter-erasure =
    صدر أمر بمحو النصوص التي كتبتها، منك أو من أحد مالكي مجموعتك أو ممن يشغّل { $site }. يحدث هذا عادةً بعد سبعة أيام، ويُحذف معه عنوان بريدك.

    بعد ذلك لن تصلك رسائل عن التصويتات، ولا تحذير إن طلب أحد مفتاحًا باسمك. إن كنت ما زلت تريدها، فأدخل عنوانك من جديد بعد المحو:

    { $page }
letter-read-answer = اقرأ وأجب: { $page }
letter-vote-title = تصويت: { $title }
letter-you-called-meeting = نخطرك بانعقاد اجتماع في { $group }، وندعوك إلى حضوره:
letter-agenda = جدول الأعمال:
letter-read-proposals-give-proxy = اقرأ المقترحات، أو امنح توكيلًا: { $page }
letter-meeting-title = اجتماع: { $title }
letter-vote-open = هناك تصويت مفتوح في { $group }:
letter-everybody-votes-again-round = يصوّت الجميع في { $group } من جديد، في الجولة { $round }:
letter-read-vote = اقرأه وصوّت: { $page }
letter-reminder-title = تذكير: { $title }
letter-your-vote-still-missing = لم تصوّت بعد في { $group }:
letter-result-title = النتيجة: { $title }
letter-vote-ended = انتهى تصويت في { $group }:
letter-see-count-proof = اطّلع على الفرز والإثبات: { $page }
letter-report-title = تقرير: { $title }
letter-your-report-decision-due = حان موعد تقريرك عن قرار في { $group }:
letter-did-effect-you-expected = هل حقق الأثر الذي توقعته؟
letter-read-report = اقرأه وقدّم تقريرك: { $page }
letter-budget-decided = حُسمت الميزانية.
letter-election-result = النتيجة: { $sentences }
letter-voting-over = انتهى التصويت.
letter-footer = إلغاء الاشتراك: { $unsubscribe }
letter-you-can-vote-until = يمكنك التصويت حتى { $until }.

## live

live-show-what-new = عرض الجديد
live-news-about-page = مستجدات هذه الصفحة
live-page-may-out-date = قد لا تكون هذه الصفحة محدَّثة.
live-you-offline-server = أنت غير متصل، أو الخادم لا يستجيب. ستُعاد المحاولة تلقائيًا.
live-page-out-date = هذه الصفحة غير محدَّثة.
live-restored = <b>استُعيدت المنظومة من نسخة احتياطية</b> في { $at }. وقد عادت إلى { $time }، وضاع ما جرى بين هذين الوقتين.

## look

look-change-look = تغيير المظهر
look-your-change-saved = حُفظ تغييرك.
look-title = العنوان
look-name-your-group = اسم مجموعتك، ويظهر أعلى كل صفحة وفي رسائل البريد.
look-colour = اللون
look-links-buttons-like = للروابط والأزرار، مثل #1d4f91. اتركه فارغًا للون المعتاد.
look-pick-colour = اختيار لون
look-footer = التذييل
look-one-line-end = سطر واحد في آخر كل صفحة، كعنوان مقركم.
look-save = حفظ
look-use-darker-colour = استخدام اللون الأغمق
look-logo = الشعار
look-set-logo-run = لتعيين شعار، شغّل { $command }.
look-choose-picture = اختيار صورة
look-png-jpeg-webp = بصيغة PNG أو JPEG أو WebP. تُصغَّر الصورة الكبيرة.
look-new-logo = الشعار الجديد
look-file-not-png = هذا الملف ليس صورة PNG أو JPEG أو WebP. احفظه بصيغة PNG، واختره مجددًا.
look-save-logo = حفظ الشعار
look-remove-logo = إزالة الشعار
look-address-name = عنوان الموقع والاسم
look-address-leads-your-group = العنوان <b>{ $host }</b> يؤدي إلى مجموعتك.
look-operator-can-let = يستطيع المشغِّل أن يجعل عنوانًا خاصًا بكم يؤدي إلى مجموعتك.
look-change-name-commands = تغيير الاسم المستخدم في الأوامر
look-name-commands = الاسم المستخدم في الأوامر
look-commands-programs-find = تجد الأوامر والبرامج مجموعتك بهذا الاسم، فأبلغ من يستخدمها. يجوز أن يضم الحروف من A إلى Z والأرقام والشرطات، دون مسافات.
look-rename = تغيير الاسم
look-only-owners-can = لا يغيّر مظهر المجموعة إلا مالكوها.

## mail

mail-mail-about-votes = رسائل عن التصويتات
mail-page-needs-key = تحتاج هذه الصفحة إلى مفتاح متصفح. افتحها على عنوان { $cluster }، في المتصفح الذي انضممت منه.
mail-turn-javascript-page = فعّل JavaScript لهذه الصفحة.
mail-browser-no-key = ليس في هذا المتصفح مفتاح لك. افتح هذه الصفحة في المتصفح الذي انضممت منه.
mail-browser-does-not = لا يعرف هذا المتصفح عنوان الانضمام. أدخل ذلك العنوان أولًا في صفحة <a>مفاتيحك</a>.
mail-link-incomplete-copy = هذا الرابط ناقص. انسخ الرابط كاملًا من الرسالة، وافتحه مجددًا.
mail-your-address = هل هذا عنوانك؟
mail-mail-will-go = ستصل إليه رسائل { $person }، ومنها التحذيرات بشأن المفاتيح الجديدة.
mail-will-get-mail = ستصل إليه رسائل عن التصويتات، ومنها التحذيرات بشأن المفاتيح الجديدة.
mail-go-only-if = لا تتابع إذا كان شخص آخر قد مرّر إليك هذا الرابط.
mail-link-sent-somebody = أُرسل هذا الرابط لشخص آخر. إن كنتما تتشاركان هذا المتصفح، فبدّل إلى ذلك الشخص في صفحة <a>مفاتيحك</a>، وافتح الرابط مجددًا.
mail-confirm = تأكيد
mail-your-address-confirmed = تم تأكيد عنوانك
mail-you-get-mail = تصلك الرسائل على <b>{ $confirmed }</b>.
mail-look-into-your-mailbox = تفقّد بريدك
mail-open-link-mail = افتح الرابط في الرسالة المرسلة إلى <b>{ $pending }</b>. قبل ذلك لن تصل إلى هذا العنوان رسائل عن التصويتات.
mail-address-gets-only = لا يتلقى العنوان إلا رسالة واحدة من هذا النوع، فتفقّد مجلد البريد غير المرغوب فيه أيضًا. إن استنفدت مجموعتك رسائل اليوم، فستصل غدًا. وإن دُعيت بالبريد، فاستخدم الرابط الثاني في دعوتك.
mail-use-mail-you-already = استخدم الرسالة التي لديك
mail-prevent-spam-we = منعًا للإزعاج، لن نرسل رسائل أخرى إلى <b>{ $pending }</b> حتى يستجيب أحد للرسالة الأخيرة.
mail-find-invitation-confirmation = ابحث في ذلك البريد عن الدعوة أو رسالة التأكيد، وافتح رابط التأكيد الذي فيها في هذا المتصفح. إن كنت ألغيت الاشتراك، فافتح الرابط <b>إلغاء الاشتراك</b> في أي من رسائلنا، واختر <b>السماح بالرسائل مجددًا</b>.
mail-if-all-these = إن ضاعت هذه الرسائل كلها، فأدخل عنوانًا آخر، أو اسأل من يشغّل { $cluster }.
mail-your-address-deleted = حُذف عنوانك. لن تصلك رسائل بعد الآن.
mail-mail-not-turned = البريد غير مفعَّل لمجموعتك. يستطيع من يشغّل { $cluster } تفعيله. تعرض <a>الصفحة الأولى</a> دائمًا التصويتات التي تنتظرك.
mail-we-tell-you = نبلغك عند فتح تصويت، وحين لا تكون صوّتَّ بعد، وبنتيجة التصويت، وحين يطلب أحد مفتاحًا باسمك.
mail-mail-address = عنوان البريد الإلكتروني
mail-other-members-owners = لا يراه بقية الأعضاء ولا مالكو مجموعتك.
mail-another-address-replaces = يحل العنوان الجديد محل عنوانك الحالي بعد أن تؤكده.
mail-send-confirmation = إرسال رسالة تأكيد
mail-delete-my-address = حذف عنواني

## meeting

meeting-meeting-can-called = يجوز عقد الاجتماع في أي وقت، دون مهلة إخطار.
meeting-notice-must-given = يجب الإخطار قبل الاجتماع بمدة { $days ->
    [zero] { $days } يوم
    [one] يوم واحد
    [two] يومين
    [few] { $days } أيام
    [many] { $days } يومًا
   *[other] { $days } يوم
  }.
meeting-there-no-quorum = لا يُشترط نصاب: القرار لمن حضر.
meeting-vote-opens-only = لا يُفتح تصويت إلا إذا بلغت نسبة الأعضاء الحاضرين أو الممثَّلين { $share }.
meeting-vote-opens-only-if = لا يُفتح تصويت إلا بحضور أو تمثيل { $members ->
    [zero] { $members } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $members } أعضاء
    [many] { $members } عضوًا
   *[other] { $members } عضو
  } على الأقل.
meeting-vote-opens-only-if-members = لا يُفتح تصويت إلا إذا بلغت نسبة الأعضاء الحاضرين أو الممثَّلين { $share }، ولم يقل عددهم عن { $members ->
    [zero] { $members } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $members } أعضاء
    [many] { $members } عضوًا
   *[other] { $members } عضو
  }.
meeting-there-no-proxies = لا تجوز التوكيلات.
meeting-member-can-hold = يجوز للعضو حمل { $most ->
    [zero] { $most } توكيل
    [one] توكيل واحد
    [two] توكيلين
    [few] { $most } توكيلات
    [many] { $most } توكيلًا
   *[other] { $most } توكيل
  }.
meeting-votes-count-members-weights = تُحتسب الأصوات بأوزان الأعضاء.
meeting-every-member-one-vote = لكل عضو صوت واحد.
meeting-meeting-votes-only = لا يصوّت الاجتماع إلا على ما ورد في الإخطار.
meeting-meeting-can-also = يجوز للاجتماع أن يصوّت أيضًا على مقترحات لم ترد في الإخطار.
meeting-vote-ends-second = ينتهي التصويت بعد { $seconds ->
    [zero] { $seconds } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $seconds } ثوانٍ
    [many] { $seconds } ثانية
   *[other] { $seconds } ثانية
  } من النداء الأخير، ولا يجوز الطعن فيه.
meeting-secret-vote-proxies = في التصويت السري لا تُحتسب التوكيلات في الأصوات ولا في النصاب.
meeting-member-members-present = حضر عند فتح التصويت { $present ->
    [zero] { $present } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $present } أعضاء
    [many] { $present } عضوًا
   *[other] { $present } عضو
  }.
meeting-when-voting-opened = عند فتح التصويت كان عدد الحاضرين { $present }، وعدد الممثَّلين بتوكيل { $represented }.
meeting-chair = رئيس الاجتماع
meeting-secretary = أمين السر
meeting-deputy-chair-if = نائب الرئيس، إن أردت
meeting-write-share-members = اكتب نسبة الأعضاء، مثل 25% أو 1/3.
meeting-write-days-notice = اكتب أيام الإخطار عددًا صحيحًا.
meeting-write-number-members = اكتب عدد الأعضاء عددًا صحيحًا.
meeting-write-number-proxies = اكتب عدد التوكيلات عددًا صحيحًا.
meeting-write-seconds-last = اكتب ثواني النداء الأخير عددًا صحيحًا.
meeting-notice-can-most = أقصى مهلة للإخطار 365 يومًا، ويجب أن يستغرق النداء الأخير من 15 إلى 600 ثانية.
meeting-write-days-vote = اكتب أيام هذا التصويت عددًا صحيحًا.
meeting-rules-meetings = قواعد الاجتماعات
meeting-all-members-vote = يصوّت كل الأعضاء على هذه القواعد، وتلزمها الأغلبية المطلوبة لقرار مهم.
meeting-check-rules = مراجعة القواعد
meeting-open-voting = فتح التصويت
meeting-enter-title = أدخل العنوان.
meeting-enter-place = أدخل المكان.
meeting-enter-day-time = أدخل يوم بدء الاجتماع وساعته.
meeting-write-hours-whole-number = اكتب الساعات عددًا صحيحًا.
meeting-meeting-can-take = يجوز أن يستغرق الاجتماع من ساعة إلى 24 ساعة.
meeting-choose-chair = اختر رئيس الاجتماع.
meeting-choose-secretary = اختر أمين السر.
meeting-officers-must-differ = اختر شخصًا مختلفًا لكل منصب.
meeting-check-meeting = مراجعة الاجتماع
meeting-deputy-chair = نائب الرئيس
meeting-place = المكان: { $place }
meeting-none-can-change = لا يمكن تغيير شيء من هذا أو محوه لاحقًا. ولن يُبلَّغ أحد حتى ترسل الإخطار.
meeting-plan = جدولة الاجتماع
meeting-wording-takes-place-motion = تحل هذه الصياغة محل مشروع القرار.
meeting-most-votes-win = الفوز للأكثر أصواتًا. وعند التعادل تُجرى قرعة.
meeting-put-meeting = طرحه على الاجتماع
meeting-no-notice-yet = لا إخطار بعد
meeting-called = صدر الإخطار
meeting-going = منعقد
meeting-over = انتهى
meeting-called-off = أُلغي
meeting-name-changed-erased = { $name } (تغيّر الاسم أو مُحي منذ ذلك الحين)
meeting-from-weight-instead = ابتداءً من { $vote }، صار وزن { $name } هو { $after } بدلًا من { $before }.
meeting-from-could-vote-weight = ابتداءً من { $vote }، صار للعضو { $name } حق التصويت، بالوزن { $weight }.
meeting-from-could-not-vote = ابتداءً من { $vote }، لم يعد للعضو { $name } حق التصويت.
meeting-cancelled = أُلغي بقرار من { $officer }: { $reason }
meeting-committee-certified-outcome = صدّقت اللجنة نتيجة { $id }.
meeting-sign-minutes = توقيع المحضر
meeting-amended = هذا هو { $motion } بعد تعديله بموجب { $amendment }.
meeting-amendment-decides-only-wording = هذا تعديل على { $motion }. وهو يحسم الصياغة فقط.
meeting-replaced = حلّ محله { $copy }.
meeting-not-notice-meeting = لم يرد هذا في إخطار الاجتماع.
meeting-lot-recorded = { $winners }: بالقرعة، وقد سجّلها { $chair } و{ $witness }.
meeting-recorded-lot-counts = سجّل العضو { $chair } قرعة لصالح { $winners }. تُحتسب بعد أن يؤكدها عضو آخر.
meeting-mark-replaced = حلّ غيره محله
meeting-decided-lot = حُسم بالقرعة
meeting-decided = حُسم
meeting-last-call-end = النداء الأخير: إنهاء بعد { $seconds ->
    [zero] { $seconds } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $seconds } ثوانٍ
    [many] { $seconds } ثانية
   *[other] { $seconds } ثانية
  }
meeting-open-vote = فتح التصويت
meeting-i-saw-lot-drawn = شهدتُ إجراء هذه القرعة
meeting-who-votes-you = من يصوّت عنك؟
meeting-member-is-members-are-present-present = { $present ->
    [zero] لم يحضر أحد
    [one] حضر عضو واحد
    [two] حضر عضوان
    [few] حضر { $present } أعضاء
    [many] حضر { $present } عضوًا
   *[other] حضر { $present } عضو
  }.
meeting-present-voted = صوّت من الحاضرين { $voted } من { $present }.
meeting-voting-ended-ballots = انتهى التصويت. يجري فرز أوراق الاقتراع.
meeting-from-until-latest = من { $start } حتى { $end } على أبعد تقدير.
meeting-go-back = رجوع
meeting-chair-chair = رئيس الاجتماع: { $chair }.
meeting-deputy = نائب الرئيس: { $deputy }.
meeting-secretary-secretary = أمين السر: { $secretary }.
meeting-propose-rules-meetings = اقتراح قواعد للاجتماعات
meeting-plan-meeting = جدولة اجتماع
meeting-take-numbers-from = خذ الأرقام من النظام الأساسي لمجموعتك.
meeting-days-notice = مهلة الإخطار بالأيام
meeting-quorum-share-members = النصاب، نسبةً من الأعضاء
meeting-hint-share = مثل 25% أو 1/3. اتركه فارغًا إن لم يُشترط.
meeting-quorum-number-members = النصاب، عددًا من الأعضاء
meeting-leave-empty-none = اتركه فارغًا إن لم يُشترط.
meeting-proxies-one-member = عدد التوكيلات الجائزة للعضو الواحد
meeting-0-there-no-proxies = القيمة 0 تعني أن التوكيلات لا تجوز.
meeting-seconds-last-call = مدة النداء الأخير بالثواني
meeting-vote-stays-open = يبقى التصويت مفتوحًا هذه المدة بعد أن يطلق رئيس الاجتماع النداء الأخير.
meeting-votes-count-with-the-members-weights = تُحتسب الأصوات بأوزان الأعضاء
meeting-vote-only-what = التصويت على ما ورد في الإخطار فقط
meeting-days-voting-these-rules = أيام التصويت على هذه القواعد
meeting-title = العنوان
meeting-label-place = المكان
meeting-start = البدء
meeting-time-zone = المنطقة الزمنية: { $zone }.
meeting-hours-can-take = أقصى مدة بالساعات
meeting-no-vote-possible = لا يمكن التصويت بعدها، فاترك متسعًا من الوقت.
meeting-minutes = محضر: { $title }
meeting-meeting-ended = انتهى الاجتماع في { $time }.
meeting-these-minutes-not-final = هذا المحضر غير نهائي.
meeting-two-chair-deputy = يجب أن يوقّعه اثنان من بين رئيس الاجتماع ونائبه وأمين السر.
meeting-notice = الإخطار
meeting-gave-notice = صدر الإخطار عن { $name } في { $time }.
meeting-none-given = لم يصدر إخطار.
meeting-attendance = الحضور
meeting-came = الوصول في { $time }.
meeting-left = المغادرة في { $time }.
meeting-gave-proxy = توكيل إلى { $holder }.
meeting-votes = التصويتات
meeting-there-none = لم يُجرَ أي تصويت.
meeting-notes = ملاحظات
meeting-rules = القواعد
meeting-they-adopted-which = أُقرّت في <a>{ $proposal }</a>، وصوّت فيه { $voted } من أصل { $members ->
    [zero] { $members } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $members } أعضاء
    [many] { $members } عضوًا
   *[other] { $members } عضو
  }.
meeting-electors-their-weights = لم يتغير أصحاب حق التصويت ولا أوزانهم منذ ذلك الحين.
meeting-then = منذ ذلك الحين:
meeting-there-such-change = مجموع ما حدث من ذلك { $count ->
    [zero] { $count } تغيير
    [one] تغيير واحد
    [two] تغييران
    [few] { $count } تغييرات
    [many] { $count } تغييرًا
   *[other] { $count } تغيير
  }.
meeting-signatures = التوقيعات
meeting-signed = يحمل توقيع { $signer }.
meeting-digest-these-minutes = البصمة الرقمية لهذا المحضر هي { $digest }.
meeting-nobody-written-minutes-yet = لم يكتب أحد المحضر بعد.
meeting-write-minutes = كتابة المحضر
meeting-change-notes = تغيير الملاحظات
meeting-write-what-lists = اكتب ما لا تذكره القوائم أعلاه، كاعتذار فائز عن قبول المنصب. أي تغيير يزيل التوقيعات.
meeting-save-draft = حفظ المسودة
meeting-print = طباعة
meeting-save-file-check = <a>احفظ الملف</a> لتفحص كل هذا بنفسك باستخدام { $command }.
meeting-belongs-meeting = هذا من بنود الاجتماع <a>{ $title }</a>.
meeting-propose-amendment = اقتراح تعديل
meeting-still-missing-more = ما زلنا ننتظر: { $names } و{ $unnamed } غيرهم.
meeting-still-missing = ما زلنا ننتظر: { $names }.
meeting-give-proxy = منح توكيل
meeting-another-member-can = يستطيع عضو آخر أن يصوّت عنك في <a>{ $title }</a>، بعد أن يقبل التوكيل في تلك الصفحة. وإن صوّتَّ بنفسك، احتُسبت ورقة اقتراعك أنت.
meeting-you-given-your = وكّلتَ { $holder }. في أي تصويت مفتوح بالفعل، لا يحل محل التوكيل إلا ورقة اقتراعك أنت.
meeting-withdraw-proxy = سحب التوكيل
meeting-give-the-proxy = منح التوكيل
meeting-choose-somebody = اختر شخصًا.
meeting-meeting-called-off = أُلغي هذا الاجتماع.
meeting-members-not-been = لم يُخطَر الأعضاء بعد. يضيف أحد المديرين المقترحات، ثم يرسل الإخطار.
meeting-meeting-over = انتهى هذا الاجتماع.
meeting-minutes-button = المحضر
meeting-i-am-here = أنا حاضر
meeting-count-left-out = أغفل الفرز ورقة اقتراع، لذا يصوّت الجميع من جديد.
meeting-your-vote-recorded = سُجّل صوتك.
meeting-see = عرضه
meeting-vote = تصويت
meeting-everybody-sees-count = الفرز ظاهر للجميع، لذا لا يبدأ النداء الأخير إلا بعد أن يصوّت كل الحاضرين.
meeting-cancel-vote = إلغاء هذا التصويت
meeting-reason-minutes = السبب، ليُدوَّن في المحضر
meeting-cancel-the-vote = إلغاء التصويت
meeting-room = في القاعة
meeting-last-result = آخر نتيجة
meeting-draw-lot-room = أجرِ قرعة في القاعة.
meeting-who-which-won = { $seats ->
    [zero] من الفائزون بها، وعددهم { $seats }؟
    [one] من فاز بها؟
    [two] من الاثنان اللذان فازا بها؟
    [few] من الفائزون بها، وعددهم { $seats }؟
    [many] من الفائزون بها، وعددهم { $seats }؟
   *[other] من الفائزون بها، وعددهم { $seats }؟
  }
meeting-you-can-record = يمكنك تسجيلها مرة واحدة فقط، ويجب أن يؤكدها عضو آخر.
meeting-record-lot = تسجيل القرعة
meeting-you-marked-present = سُجّل حضورك.
meeting-next-vote-appears = يظهر التصويت التالي هنا تلقائيًا.
meeting-see-next-vote = لرؤية التصويت التالي، أعد تحميل هذه الصفحة.
meeting-proxies = التوكيلات
meeting-votes-you-unless = العضو { $holder } يصوّت عنك ما لم تصوّت بنفسك.
meeting-holder-cannot-vote = لم يعد بإمكان { $holder } التصويت عنك. صوّت بنفسك أو امنح توكيلك لشخص آخر.
meeting-not-accepted-your = العضو { $holder } لم يقبل توكيلك بعد، فلا يُحتسب التوكيل.
meeting-asks-you-vote = العضو { $giver } يطلب أن تصوّت عنه في هذا الاجتماع.
meeting-accept-proxy = قبول التوكيل
meeting-decline = رفضه
meeting-you-also-vote = أنت تصوّت أيضًا عن { $giver }
meeting-give-proxy-back = إرجاع التوكيل
meeting-agenda = جدول الأعمال
meeting-there-nothing-vote-yet = لا شيء للتصويت عليه بعد.
meeting-amendment-comes-first = يُصوَّت على تعديله أولًا.
meeting-take-off-agenda = إزالته من جدول الأعمال
meeting-add-motion-election = إضافة مشروع قرار أو انتخاب
meeting-give-notice = إرسال الإخطار
meeting-votes-notice-names = التصويتات الواردة في الإخطار
meeting-members-see-meeting = يرى الأعضاء الاجتماع في صفحتهم الأولى، وتصلهم رسالة إن كانوا طلبوا رسائل البريد. لا يمكن تغيير الإخطار أو محوه.
meeting-more = المزيد
meeting-change-withdraw-your-proxy = تغيير توكيلك أو سحبه
meeting-page-projector = صفحة لجهاز العرض
meeting-rules-meeting = قواعد هذا الاجتماع
meeting-ends-latest = ينتهي في { $ends_at } على أبعد تقدير.
meeting-leave-meeting = مغادرة الاجتماع
meeting-if-you-go = إن غادرت دون أن تعلن ذلك، احتُسبت حاضرًا.
meeting-i-leave = سأغادر
meeting-end-meeting = إنهاء الاجتماع
meeting-has-no-chair = لم يعد بإمكان أحد رئاسة هذا الاجتماع. يمكن لأحد مالكي المجموعة إنهاؤه.
meeting-call-meeting-off = إلغاء الاجتماع
meeting-cannot-undone = لا يمكن التراجع عن ذلك.
meeting-end-now = إنهاؤه الآن
meeting-meetings = الاجتماعات
meeting-meeting-members-vote = في الاجتماع، كاجتماع الجمعية العمومية، يصوّت الأعضاء في قاعة واحدة، ويفتح رئيس الاجتماع كل تصويت ويغلقه. لم يُعقد أي اجتماع بعد.
meeting-earlier-meetings = الاجتماعات السابقة
meeting-members-adopted-them = أقرّها الأعضاء في <a>{ $adopted_by }</a>.
meeting-before-first-meeting = قبل أول اجتماع يصوّت كل الأعضاء على قواعده: الإخطار والنصاب والتوكيلات. تسري القواعد بعد تنفيذ ذلك القرار، ويستغرق هذا عادةً أربعة أيام.
meeting-propose-other-rules = اقتراح قواعد أخرى
meeting-propose-rules = اقتراح قواعد
meeting-amendment = تعديل: يحسم الصياغة فقط
meeting-amendment-title = تعديل: { $title }
meeting-amendment-has-passed = قُبل تعديل. ما زالت الصياغة الجديدة بحاجة إلى تصويت.
meeting-added-candidates = أضاف الرئيس لاحقًا: { $names }.
meeting-check-moved-changes = تضمّن التعديل هذه التغييرات. تحقق من أن الصياغة أدناه تشملها كلها.
meeting-items-before = البنود قبل التصويتات، بند في كل سطر
meeting-items-after = البنود بعد التصويتات
meeting-lacks-quorum = عدد الحاضرين لا يكفي لهذا التصويت.
meeting-lot-fell-on = وقعت القرعة على { $winners }.
meeting-move-to-new-wording = نقله إلى الصياغة الجديدة
meeting-needs-run-off = ما زال هناك مقعد شاغر، لذا تلزم جولة إعادة.
meeting-new-candidates = مرشحون جدد، مرشح في كل سطر
meeting-not-joined = المدعوون الذين لم ينضموا فلا يُحتسبون: { $count }.
meeting-open-at-least-until = يبقى هذا التصويت مفتوحًا حتى { $time } على الأقل.
meeting-proxy-accepted = قُبل في { $time }.
meeting-proxy-ended = انتهى في { $time }.
meeting-proxy-waits = هناك توكيل ينتظر ردك.
meeting-put-again = طرحه مجددًا
meeting-puts-again = هذا طرح جديد للمقترح { $earlier }.
meeting-quorum = الحاضرون: { $present }، الممثَّلون: { $represented }، النصاب: { $needed } من { $members }.
meeting-stopped-for-good = إن أُلغي تصويت بعد صوت ظاهر، فلا يمكن طرحه مجددًا في هذا الاجتماع.
meeting-take-part-now = يمكنك المشاركة الآن.
meeting-too-late = ينتهي الاجتماع قبل أن يمكن إنهاء هذا التصويت.
meeting-vote-blocks-room = أقل مدة لهذا التصويت: { $duration }. خلالها لا يُفتح تصويت آخر، ولا يمكن إنهاء الاجتماع.
meeting-who-still-stands = من بقي مرشحًا؟ أبقِ واحدًا على الأقل.
meeting-too-few-for-secrecy = يحتاج التصويت السري إلى { $needed } بطاقات على الأقل، وإلا فلن يحسم شيئًا. الحاضرون: { $present }.
meeting-left-without-vote = لم يصوّت الاجتماع على { $items }.
meeting-not-voted-on = لم يُصوَّت عليه
meeting-came-too-often = دخلت وخرجت مرات كثيرة، فلا يمكن تسجيل حضورك مجددًا. ما زال بإمكانك التصويت.

## member

member-role = الدور
member-groups = الفرق
member-weight = الوزن
member-reputation = السمعة
member-some-votes-weighted = { $reputation }. تُوزن بها الأصوات في بعض التصويتات.
member-votes-through = التصويت عبر
delegate-person-on-subject = { $person } على { $subject }
member-also-votes = التصويت أيضًا عن
member-joined = تاريخ الانضمام
member-invited = بدعوة من
member-operator = المشغِّل
member-new-keys = مفاتيح جديدة
member-asked-one = ورد من { $asker } طلب مفتاح في { $at }.
member-id = المعرّف
member-let-vote-you = تفويض { $person } في التصويت عنك
member-name = الاسم
member-name-others-see = الاسم الذي يراه الآخرون
member-rename = تغيير الاسم
member-remove-from = إزالة من { $group }
member-add-group = إضافة إلى فريق
member-vote-can-limited = يمكن قصر التصويت على فريق. الاسم الجديد ينشئ فريقًا: استخدم الحروف من A إلى Z والأرقام والشرطات، مثل garden-team.
member-add = إضافة
member-change-role = تغيير الدور
member-if-they-lose = إن فقد العضو جهازه أو غادر
member-help-lost-device = المساعدة بعد فقدان جهاز
member-only-operator-can = لا يستطيع منح هذا العضو مفتاحًا جديدًا إلا المشغِّل.
member-remove-member = إزالة هذا العضو
member-leave-group = مغادرة المجموعة
member-erase-texts = محو النصوص
member-erases-reasons-votes = يمحو هذا ما كتبه العضو { $person } من أسباب للتصويت وللتجاوز ومن طعون وتقارير، بعد سبعة أيام، وليس قبل أن تصبح القرارات نهائية. يبقى الاسم والأصوات والتوقيعات وسجل التدقيق، وتبقى كذلك مقترحات العضو والرسائل التي أُرسلت.
member-text-texts-erased = جرى محو { $count ->
    [zero] { $count } نص
    [one] نص واحد
    [two] نصين
    [few] { $count } نصوص
    [many] { $count } نصًا
   *[other] { $count } نص
  }.
member-order-withdrawn = سُحب أمر بالمحو.
member-ordered-order-does = صدر أمر بالمحو موعده { $erasure }. لا يشمل الأمر ما كُتب بعد { $erasure2 }.
member-keep-texts = إبقاء النصوص
member-erase-later-texts = لمحو النصوص اللاحقة أيضًا، أصدر أمرًا جديدًا بعد انتهاء هذا الأمر. أو اختر «إبقاء النصوص» ثم أصدر الأمر من جديد فورًا: فتبدأ الأيام السبعة من أولها.
member-erase-all-texts = محو كل النصوص
member-reader = قارئ
member-reads-but-cannot = يقرأ، لكنه لا يصوّت ولا يقدّم مقترحات
member-member = عضو
member-votes-proposes = يصوّت ويقدّم مقترحات
member-manager = مدير
member-also-invites-people = يدعو الأشخاص ويدير الفرق أيضًا
member-owner = مالك
member-also-gives-roles = يمنح الأدوار ويزيل الأعضاء أيضًا
member-may-not-propose = { $role }، لا يحق له تقديم مقترحات
member-suspended = { $role }، موقوف
member-no-longer-member = لم يعد عضوًا
member-everybody = الجميع
member-there-nobody-here = ليس هنا أحد يمكنك رؤيته.
member-nobody-name = لا أحد بهذا الاسم.
member-does-not-work-yet = لا يعمل بعد.
member-added = تمت إضافته.
member-member-refused = رفضه العضو.
member-former-member = (عضو سابق)
member-weights-unused = لا تُستخدم الأوزان في التصويتات هنا، إلا حين ينفق المصوّتون نقاطًا أو تنص قواعد الاجتماع على ذلك.
member-weights-in-categories = تُستخدم الأوزان في التصويتات من نوع { $categories } فقط، إلا حين ينفق المصوّتون نقاطًا أو تنص قواعد الاجتماع على ذلك.
member-you-not-voted = لم تصوّت في هذه التصويتات المفتوحة. يبقى نصابها كما هو.
member-they-not-voted = لم يصوّت هذا العضو في هذه التصويتات المفتوحة. هذا لا يخفض النصاب، وقد ينتهي التصويت فورًا إن كان لا ينتظر غيره.
member-this-also-ends = ينتهي بذلك أيضًا:
member-ends-delegations = التصويت عن { $names }.
member-ends-office = منصب في الاجتماع { $meeting }. من دون رئيس أو نائب لا يستطيع المالك إلا إنهاءه.
member-ends-proxies = توكيلات { $names } للاجتماع { $meeting }.
member-ends-draft = حق تقديم المسودة { $draft }. يمكن لمالك أو مدير أن يتولاها.
member-ends-invitations = الدعوات التي ما زالت مفتوحة: { $count }.
member-their-delegate-counts = لا يُحتسب صوت مفوَّضه عنه إلا إذا كان المفوَّض قد صوّت بالفعل.
member-you-only-owner = أنت المالك الوحيد. من دون مالك لن يستطيع أي عضو منح الأدوار أو إزالة أحد أو مراجعة طعن.
member-first-open-members = افتح أولًا صفحة <a>الأعضاء</a>، واجعل شخصًا آخر مالكًا.
member-members = الأعضاء
member-delegation-ended = انتهى تفويض
member-no-longer-votes = لم يعد العضو <b>{ $to }</b> يصوّت عنك على { $subject }. صوّت بنفسك، أو اختر شخصًا آخر.
member-hide = إخفاء
member-you-also-vote = أنت تصوّت أيضًا عن { $received }، إلا من صوّت بنفسه.
member-who-votes-you = من يصوّت عنك
member-votes-you-until = العضو <b>{ $to }</b> يصوّت عنك على { $subject } حتى { $until }، ما لم تصوّت بنفسك.
member-votes-you-unless = العضو <b>{ $to }</b> يصوّت عنك على { $subject }، ما لم تصوّت بنفسك.
member-end = إنهاء التفويض
member-search = بحث
member-role-groups = الدور والفرق
member-show-more = عرض المزيد
member-leave-the-group = هل تغادر المجموعة؟
member-remove = هل تزيل { $person }؟
member-you-can-no = لن تستطيع بعد ذلك التصويت أو تقديم مقترحات أو قراءة أي شيء خاص، حتى في التصويتات المفتوحة. تبقى الأصوات التي أدليت بها صحيحة.
member-they-can-no = لن يستطيع هذا العضو بعد ذلك التصويت أو تقديم مقترحات أو قراءة أي شيء خاص، حتى في التصويتات المفتوحة. تبقى الأصوات التي أدلى بها صحيحة.
member-cannot-undone-come = لا يمكن التراجع عن ذلك. للعودة ستحتاج إلى دعوة جديدة.
member-cannot-undone-come-back = لا يمكن التراجع عن ذلك. للعودة سيحتاج العضو إلى دعوة جديدة.
member-leave = مغادرة
member-remove-button = إزالة
member-cancel = إلغاء
member-change-the-role-of-person = هل تغيّر دور { $person }؟
member-take-vote-away-from = هل تسحب حق التصويت من { $person }؟
member-make-owner = هل تمنح { $person } دور مالك؟
member-make-manager = هل تمنح { $person } دور مدير؟
member-make-member = هل تمنح { $person } دور عضو؟
member-now = الآن
member-afterwards = بعد التغيير
member-reader-cannot-vote = لا يستطيع القارئ التصويت، حتى في التصويتات المفتوحة. تبقى الأصوات التي أدلى بها صحيحة. يمكنك إعادة حق التصويت إليه لاحقًا.
member-owner-can-also = يستطيع المالك أيضًا تغيير دورك وإزالتك.
member-your-own-role = هذا دورك أنت. لن يستطيع إعادته إليك إلا مالك آخر أو المشغِّل.
member-take-vote-away = سحب حق التصويت

## minutes

minutes-voted-others = صوّت: { $voted }، وآخرون.
minutes-voted = صوّت: { $voted }.
minutes-through-delegate = عبر مفوَّض: { $delegated }.
minutes-minutes = المحضر
minutes-minutes-of-title = محضر { $title }
minutes-decisions = قرارات يوم { $day }.
minutes-decisions-from = القرارات من { $first } إلى { $last }.
minutes-from = من
minutes-to = إلى
minutes-show = عرض
minutes-print = طباعة
minutes-page-does-not = لا تصل هذه الصفحة إلى بداية الفترة.
minutes-show-earlier-decisions = عرض القرارات الأسبق
minutes-nothing-decided-time = لم يُتخذ أي قرار في هذه الفترة.
minutes-save-files-count = حفظ الملفات لفرزها كلها بنفسك
minutes-proposed = مقترح من { $author } برقم { $id }.
minutes-closed = أُغلق في { $at }.
minutes-servers-signed-result = وقّعت الخوادم النتيجة في قيد التدقيق { $entry }، ببصمة رقمية هي { $hash }.
minutes-it-is-at = تجده على { $address }.

## mirror

mirror-mirror = مرآة { $cluster }
mirror-pages = الصفحات
mirror-decisions = القرارات
mirror-about-mirror = عن هذه المرآة
mirror-read-only-copy = هذه نسخة للقراءة فقط.
mirror-last-updated = كان آخر تحديث لها في { $at }.
mirror-not-complete-yet = لم تكتمل بعد.
mirror-committee-last-confirmed-history = أكدت اللجنة سجلها آخر مرة في { $at }.
mirror-round = الجولة { $round }.
mirror-not-last-result-proposal = هذه ليست آخر نتيجة لهذا المقترح.
mirror-see-last-one = عرض آخر نتيجة
mirror-arbiter-decided-votes = حسم المحكِّم الأمر، لأن الأصوات لم تحسمه.
mirror-round-follows = تليها الجولة { $next }.
mirror-voting-ended = انتهى التصويت على { $proposal } في { $closed_at }.
mirror-time-appeals-ends = تنتهي مهلة الطعن في { $until }. المنظومة وحدها تستطيع إخبارك هل قُدّم طعن.
mirror-count-round = فرز الجولة { $round }
mirror-count = الفرز
mirror-nobody-voted-voting = لم يصوّت أحد، لأن التصويت لم يُفتح قط.
mirror-proposal = المقترح
mirror-why = السبب
mirror-proof = الإثبات
mirror-committee-certified-result = صدّقت اللجنة هذه النتيجة.
mirror-mirror-counted-ballots = أعادت هذه المرآة فرز أوراق الاقتراع، وتوصلت إلى النتيجة نفسها.
mirror-you-need-not = لا حاجة إلى أن تثق بالمرآة: الأمر { $command } يفحص هذه الملفات على حاسوبك.
mirror-certificate = الشهادة
mirror-all-ballots = كل أوراق الاقتراع
mirror-other-results-proposal = نتائج أخرى لهذا المقترح
mirror-round-round = الجولة { $round }
mirror-copies-public-decisions = تنسخ المرآة القرارات العلنية في { $cluster }، وتعيد فرز أوراق اقتراعها، وتقارن سجلها بسجلات المرايا الأخرى. التصويتات المفتوحة والأعضاء في المنظومة فقط.
mirror-alarms = الإنذارات
mirror-alarm = إنذار
mirror-none = لا شيء
mirror-decisions-restore-lost = قرارات ضاعت عند استعادة نسخة احتياطية
mirror-lost-certificate = شهادة
mirror-copy = النسخة
mirror-neighbours = المرايا المجاورة
mirror-mirror-knows-no = لا تعرف هذه المرآة أي مرآة أخرى، فلا يمكنها أن تلاحظ إن عرضت المنظومة على غيرها سجلًا مختلفًا.
mirror-mirror-only-public = ليس في المرآة إلا القرارات العلنية المصدَّقة. التصويتات المفتوحة والأعضاء في المنظومة.
mirror-there-nothing-here = لا شيء هنا
mirror-closings = الإغلاقات
mirror-last-sync-failed = أخفقت آخر مزامنة
mirror-cluster = المنظومة
mirror-cluster-id = معرّف المنظومة
mirror-incarnation = جيل المنظومة
mirror-audit-entries = قيود التدقيق
mirror-cosigned-checkpoint = نقطة التحقق ذات التوقيع المشترك
mirror-key-cosigner = مفتاح الموقِّع المشارك
mirror-closed = أُغلق { $id } في { $time } بالنتيجة { $outcome }.
mirror-answers-audit-entry = تستجيب، ولديها في سجل التدقيق { $entries ->
    [zero] { $entries } قيد
    [one] قيد واحد
    [two] قيدان
    [few] { $entries } قيود
    [many] { $entries } قيدًا
   *[other] { $entries } قيد
  }.
mirror-answers-no-checkpoint = تستجيب، وليس لديها نقطة تحقق.
mirror-does-not-answer = لا تستجيب.
mirror-mirror-not-counted = لم تفرز هذه المرآة أوراق الاقتراع بعد.
mirror-mirror-no-room-ballots = ليس في هذه المرآة متسع لأوراق الاقتراع.
mirror-text-due-erased = حان موعد محو النص، أو أزاله مصدر هذه المرآة.
mirror-mirrors-recount-does = إعادة الفرز في هذه المرآة لا تؤكد النتيجة المصدَّقة.
mirror-later-result-same = حلّت محل هذه النتيجة نتيجة لاحقة للجولة نفسها.
mirror-cluster-no-longer = لم تعد المنظومة تعرض هذا القرار للجميع.
mirror-text-erased = مُحي النص.
mirror-operator-mirror-removed-text = أزال مشغِّل هذه المرآة النص.

## notes

notes-cancel = إلغاء
notes-send = إرسال
notes-these-words-deleted = حُذفت هذه الكلمات.
notes-show-title = عرض في العنوان
notes-show-text = عرض في النص
notes-show-options = عرض في الخيارات
notes-accepted = مقبول
notes-rejected = مرفوض
notes-title = في العنوان
notes-options = في الخيارات
notes-remove = إزالة:
notes-add = إضافة:
notes-accept = قبول
notes-reject = رفض
notes-reply = ردًا على { $author }
notes-reply-button = رد
notes-delete-everybody = هل تحذف هذا عند الجميع؟
notes-delete = حذف
notes-nobody-supports-draft-yet = لا يدعم أحد المسودة بعد.
notes-member-supports-members = يدعم المسودة { $count ->
    [zero] { $count } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $count } أعضاء
    [many] { $count } عضوًا
   *[other] { $count } عضو
  }، ومن الداعمين { $names }.
notes-supports-support-draft = { $count ->
    [zero] داعمو
    [one] داعم
    [two] داعما
    [few] داعمو
    [many] داعمو
   *[other] داعمو
  } المسودة: { $names }.

## outcome

outcome-decided-under-appeal = حُسم، وقيد الطعن
outcome-decided = حُسم
outcome-not-open-yet = لم يُفتح بعد
outcome-is-open = مفتوح
outcome-approved-under-appeal = مقبول، وقيد الطعن
outcome-approved = مقبول
outcome-arbiter = لدى المحكِّم
outcome-stopped-review = أُوقف للمراجعة
outcome-too-few-voted = لم يصوّت عدد كافٍ
outcome-too-few-supporters = المؤيدون أقل من اللازم
outcome-no-decision = لا قرار
outcome-never-opened = لم يُفتح قط
outcome-under-appeal = { $words }، قيد الطعن
outcome-funded = مُوِّل { $funded } من { $options }
outcome-funded-names = المموَّل: { $names }.
outcome-nothing-decided = لم يُحسم شيء
outcome-vote-did-not = لم يحسم التصويت الأمر، فيحسمه محكِّم
outcome-too-many-votes = كثرت الأصوات المشكوك فيها، فيراجعها مسؤول النظام
outcome-time-over-before = انقضى الوقت قبل فتح التصويت
outcome-count-left-out-votes = أغفل الفرز أصواتًا
outcome-approved-first = كان قد قُبل قبل ذلك
outcome-against-equal-tie = تساوت الموافقة والمعارضة: التعادل يعني القبول وفق هذه اللائحة.
outcome-against-equal-tie-does = تساوت الموافقة والمعارضة: التعادل لا يعني القبول.
outcome-no-option-majority-needs = لم ينل أي خيار الأغلبية اللازمة
outcome-nobody-elected-no = لم يُنتخب أحد، إذ لم يتقدم أي خيار على «لا أحد من هؤلاء»
outcome-until = حتى { $until }
outcome-opens = يُفتح في { $opens }
outcome-approved-refused = اعتماد: { $favour }، رفض: { $against }.
outcome-against = موافق: { $favour }، معارض: { $against }.
outcome-voted = عدد المصوّتين: { $total }.
outcome-proposed = مقترح من { $author }
outcome-for-of-present = موافق: { $favour } من الحاضرين وعددهم { $present }، معارض: { $against }.

## outcomes

outcomes-no-decision-carried = لم يُنفَّذ أي قرار بعد.
outcomes-reports-word-those = التقارير على عهدة من كتبوها.
outcomes-if-approved-action = إن جرى تشغيل إجراء معتمد، فمعناه أنه انتهى بلا خطأ. ولا يدل ذلك على شيء بشأن أثره.
outcomes-only-newest-proposal = لا يُحتسب إلا أحدث { $analysed ->
    [zero] { $analysed } مقترح
    [one] مقترح
    [two] مقترحين
    [few] { $analysed } مقترحات
    [many] { $analysed } مقترحًا
   *[other] { $analysed } مقترح
  }.
outcomes-worked = نجح
outcomes-ran = جرى تشغيله
outcomes-failed = أخفق
outcomes-no-report = بلا تقرير
outcomes-no-rule = بلا قاعدة
outcomes-category = بحسب الفئة
outcomes-heading-category = الفئة
outcomes-author = بحسب صاحب المقترح
outcomes-heading-author = صاحب المقترح
outcomes-rule = بحسب القاعدة
outcomes-heading-rule = القاعدة
parameters-title = المعاملات
parameters-none = لم يحدّد أي تصويت معاملًا هنا.
parameters-name = الاسم
parameters-value = القيمة
parameters-version = الإصدار
parameters-decided = تاريخ القرار
parameters-more = عرض المزيد
outcomes-outcomes = نتائج التنفيذ
outcomes-reports-decisions = التقارير عن القرارات
outcomes-carried-out = نُفّذ
outcomes-overdue = متأخر
outcomes-overdue-reports = التقارير المتأخرة
outcomes-due = موعده { $due }
outcomes-proposed = مقترح من { $author }.
outcomes-nobody-recorded-carried-out = لم يسجّل أحد أنه نُفّذ.
outcomes-how-good-forecasts = مدى دقة التوقعات

## page

page-not-accepted = لم يُقبل هذا
page-there-nothing-here = ليس هنا شيء يمكنك رؤيته
page-if-link-brought = إن وصلت إلى هنا عبر رابط، فافتحه في المتصفح الذي انضممت منه.
page-deleted = حُذف هذا
page-cluster-cannot-answer-now = لا تستطيع المنظومة الاستجابة الآن
page-may-choosing-leader = ربما تختار قائدًا. لم يضع شيء.
page-too-many-requests = وردت منك طلبات أكثر من المسموح
page-wait-moment = انتظر قليلًا.
page-page-cannot-shown = يتعذّر عرض هذه الصفحة
page-you = لك
page-decisions = القرارات
page-members = الأعضاء
page-cluster = المنظومة
page-skip-content = الانتقال إلى المحتوى
page-pages = الصفحات
page-your-keys = مفاتيحك
page-mail = البريد
page-you-new-key = لديك مفتاح جديد صدر بطلب من { $asked_by }.
page-check-your-devices = راجع أجهزتك
page-asked-new-key = ورد من { $asked_by } طلب مفتاح جديد لك. إن كنت لا تريده، <a>فارفضه</a>.
page-you-offline-node = أنت غير متصل، أو هذه العقدة لا تستجيب.
page-times-utc = الأوقات بالتوقيت العالمي UTC.
page-times-your-time-zone = الأوقات بتوقيتك المحلي.
page-served-node = تقدّم هذه الصفحةَ العقدةُ { $node } من { $cluster }.
page-own-data = لا تصل هذه العقدة إلى قائد، فتعرض ما حفظته فقط.
page-entries-not-sent = في هذه الصفحة مدخلات لك لم تُرسل بعد.

## picker

picker-members = الأعضاء
picker-there-nobody-choose = لا يوجد من تختاره.
picker-nobody-you-can = لا أحد بهذا الاسم ممن يمكنك اختيارهم.
member-count = { $count ->
    [zero] لا أعضاء
    [one] عضو واحد
    [two] عضوان
    [few] { $count } أعضاء
    [many] { $count } عضوًا
   *[other] { $count } عضو
  }
picker-these-first-member = هؤلاء هم الأوائل من أصل { $all ->
    [zero] { $all } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $all } أعضاء
    [many] { $all } عضوًا
   *[other] { $all } عضو
  }. ابحث لتجد غيرهم.
picker-search = بحث
picker-joined = تاريخ الانضمام: { $joined }

## problem

problem-if-browser-may = إن كان هذا هو ذلك المتصفح، فربما نسي مفتاحك.
problem-use-your-recovery-code = استخدم رمز الاسترداد

## proof

proof-no-other-servers = لا تفحص النتائجَ هنا خوادم أخرى.
proof-text-voted-erased = مُحي النص الذي جرى التصويت عليه، فلا يمكن مقارنته بالنتيجة.
proof-answers-stay-hidden = تبقى الإجابات مخفية، فلا يستطيع أحد فرزها.
proof-about-request-title = تخص الطلب الذي يحمل هذا العنوان
proof-about-text-shown-here = تخص النص المعروض هنا
proof-text-page = النص في هذه الصفحة
proof-outcome-page = النتيجة في هذه الصفحة
proof-count-page = الفرز في هذه الصفحة
proof-no-proof = لا إثبات
proof-result-proven = هذه النتيجة مثبتة
proof-servers-check-each = وقّعتها الخوادم التي تفحص كل فرز
proof-your-computer-counted = أعاد حاسوبك فرز { $ballots ->
    [zero] كل أوراق الاقتراع، وعددها { $ballots }
    [one] ورقة الاقتراع الوحيدة
    [two] ورقتي الاقتراع كلتيهما
    [few] كل أوراق الاقتراع، وعددها { $ballots }
    [many] كل أوراق الاقتراع، وعددها { $ballots }
   *[other] كل أوراق الاقتراع، وعددها { $ballots }
  }
proof-names-times-list = تُعرض الأسماء والأوقات وقائمة الأصوات كما يوردها الخادم.
proof-result-not-proven = هذه النتيجة غير مثبتة
proof-does-not-match = هذا غير مطابق: { $why }. لا تعوّل عليه، وأبلغ من يشغّل { $cluster }.
proof-not-verified = لم يُتحقق منها
proof-servers-signed-result = وقّعت الخوادم هذه النتيجة
proof-servers-counting-again = الخوادم تعيد الفرز
proof-result-not-checked = لم تُفحص هذه النتيجة
proof-check-their-signatures = لفحص توقيعاتها هنا، فعّل JavaScript. أو شغّل { $command } و{ $other_command }.
proof-your-vote-counted = احتُسب صوتك
proof-your-browser-known = يعرف متصفحك هذه الخوادم منذ انضمامك. وقد فحص توقيعاتها، ولم يُعد فرز الأصوات.
proof-your-browser-checked = فحص متصفحك التوقيعات، لكنه أخذ بقول هذا الموقع في هوية الخوادم.
proof-signed-result-does = النتيجة الموقَّعة لا تطابق ما تعرضه هذه الصفحة. لا تعوّل على المعروض، وأبلغ من يشغّل { $cluster }.
proof-your-browser-could = تعذّر على متصفحك فحص التوقيعات. أعد تحميل الصفحة، أو استخدم متصفحًا آخر.
proof-your-browser-does = لا يعرف متصفحك الخوادم التي وقّعتها. ربما استُبدلت بعد عطل. اسأل من يشغّل { $cluster } عن طريقة فحصها.
proof-takes-longer-than = يستغرق هذا أطول من المعتاد. تواصل الصفحة الانتظار.
proof-save-files-count = حفظ الملفات لفرزها بنفسك
proof-check-with-command = للتحقق منها، احفظ <a>وثيقة التأسيس</a> باسم { $file } ثم شغّل:

## proposal

proposal-you-cannot-vote-now = لا يمكنك التصويت الآن
proposal-round-voting-ended = انتهت جولة التصويت هذه، ولا نتيجة بعد.
proposal-browser-no-key-yours = ليس في هذا المتصفح مفتاح لك
proposal-vote-open-page = للتصويت، افتح هذه الصفحة في المتصفح الذي انضممت منه. كثيرًا ما يكون لبرامج البريد متصفح خاص بها: انسخ الرابط إلى متصفحك.
proposal-you-can-read = يمكنك قراءة هذا، ولا يمكنك التصويت عليه
proposal-you-reader-group = أنت قارئ في هذه المجموعة. يستطيع أحد المالكين أن يجعلك عضوًا له حق التصويت.
proposal-you-not-among = لست ممن يقررون في هذا. من ينضم بعد فتح التصويت يشارك ابتداءً من التصويت التالي.
proposal-voting-not-opened-yet = لم يُفتح التصويت بعد.
proposal-voting-could-not-open = تعذّر فتح التصويت: { $reason }.
proposal-this-is = هذا هو { $series }.
proposal-author-chose-who-votes = اختار صاحب المقترح من يصوّت عليه.
proposal-if-you-delegated = إن كنت فوّضت أحدًا، فصوّت بنفسك.
proposal-opens = يُفتح في { $opens }.
proposal-vote-until = التصويت متاح حتى { $until }.
proposal-why = السبب
proposal-options = الخيارات
proposal-your-vote-recorded = سُجّل صوتك
proposal-final = وهو نهائي.
proposal-you-can-change = يمكنك تغييره حتى ينتهي التصويت.
proposal-voting-waits-you = <b>التصويت في انتظارك:</b> كل الآخرين صوّتوا أو لهم من يمثّلهم.
proposal-change-your-vote = تغيير صوتك
proposal-show-exact-reason = عرض السبب بالتحديد
proposal-how-decided = كيف يُتخذ القرار
proposal-your-signature-valid = لا يسري توقيعك إلا على هذا النص وهذه القواعد بعينها.
proposal-show-them-word-word = عرضها حرفيًا

## propose

propose-who-decides = من يقرر؟
propose-draft-already-submitted = سبق تقديم هذه المسودة برقم { $id }.
propose-only-owner-can = لا يقدّم هذه المسودة إلا صاحبها، من المتصفح الذي انضم منه.
propose-elect = { $title }: انتخاب { $name }
propose-one-candidate-people = عند وجود مرشح واحد يكون التصويت بالموافقة أو المعارضة، وهذا ما صار النموذج يسأل عنه. راجع العنوان، أو اختر نوعًا آخر من الإجابة وأضف خيارًا ثانيًا.
propose-your-proposal-cannot = يتعذّر فحص مقترحك الآن. كل ما كتبته ما زال هنا، فحاول مجددًا بعد قليل.
propose-amount = المبلغ ({ $name })
propose-enter-amount-whole = أدخل مبلغ { $name } عددًا صحيحًا أكبر من 0، مثل 1500.
propose-amount-name-amount = المبلغ ({ $name }): { $amount }
propose-run-off = جولة إعادة: { $title }
propose-enter-title = أدخل عنوانًا.
propose-title-character-characters-shorten = في العنوان { $found ->
    [zero] { $found } حرف
    [one] حرف واحد
    [two] حرفان
    [few] { $found } أحرف
    [many] { $found } حرفًا
   *[other] { $found } حرف
  }. اختصره إلى { $title_chars_max }.
propose-write-time-until = اكتب عدد الأيام حتى موعد التقرير، مثل 180.
propose-give-least-two-options = اذكر خيارين على الأقل.
propose-give-most-options = أقصى عدد للخيارات هو { $options_max }.
propose-line-options-repeats = السطر { $number } من الخيارات يكرر «{ $name }».
propose-only-vote-which = لا تُشترط هذه الأغلبية إلا في تصويت يُختار فيه بين خيارات.
propose-write-how-many = اكتب كم يختار كل مصوّت، برقم من 1 إلى { $options }، وهو عدد الخيارات.
propose-write-how-many-elected = اكتب عدد من يُنتخبون، برقم من 1 إلى { $options }، وهو عدد الخيارات.
propose-line-options-no = السطر { $number } من الخيارات، «{ $line }»، بلا اسم. اكتب الاسم قبل التكلفة، مثل «أشجار: 1500».
propose-line-options-needs = السطر { $number } من الخيارات، «{ $line }»، تلزمه تكلفة في آخره: عدد صحيح أكبر من 0، بلا كسور، مثل «أشجار: 1500».
propose-give-short-currency = اكتب رمزًا قصيرًا للعملة، مثل € أو SAR.
propose-enter-budget-whole = أدخل الميزانية عددًا صحيحًا أكبر من 0، مثل 5000.
propose-some-sums-others = بعض المبالغ بعملة { $currency } وبعضها بعملة { $other }. استخدم إحداهما فقط.
propose-line-options-costs = تكلفة السطر { $number } من الخيارات { $amount }، وهي أكبر من الميزانية كلها.
propose-must-after-voting-opens = يجب أن يكون { $event } بعد فتح التصويت.
propose-must-future = يجب أن يكون { $event } في المستقبل.
propose-enter-day-time = أدخل يوم فتح التصويت وساعته.
propose-time-when-voting-opens = موعد فتح التصويت
propose-enter-day-time-when = أدخل يوم انتهاء التصويت وساعته.
propose-time-when-voting-ends = موعد انتهاء التصويت
propose-choose-most-members-groups = اختر من الأعضاء أو الفرق { $chosen_max } على الأكثر.
propose-you-chosen-members = اخترت أعضاء بالاسم وبطريقة أخرى أيضًا. استخدم طريقة واحدة فقط.
propose-vote-between-options = التصويت بين خيارات عادي دائمًا. اختر «موافق أو معارض» بدلًا من ذلك.
propose-write-how-many-must = اكتب كم يجب أن يصوّت: عدد أشخاص مثل 4، أو نسبة مثل 50% أو 2/3.
propose-write-rounds-number = اكتب عدد الجولات رقمًا، مثل 2.
propose-write-share-votes = اكتب نسبة الأصوات اللازمة، مثل 75% أو 2/3.
propose-vote-counted-way = التصويت الذي يُفرز بهذه الطريقة لا يمكن أن يكون سريًا. يمكنك إخفاء الإجابات حتى ينتهي التصويت.
propose-write-how-much = اكتب بكم يُحتسب الصوت الغائب، مثل 1/10 أو 10%.
propose-write-how-long = اكتب كم يجب أن يظل حائزًا الأغلبية المطلوبة: عدد الأيام مثل 7، أو الساعات مثل 12h.
propose-voting-must-last = يجب أن تزيد مدة التصويت على المدة التي يلزم أن يظل فيها المقترح حائزًا الأغلبية المطلوبة.
propose-people-must-see = يجب أن يرى الأعضاء هل المقترح حائز الأغلبية المطلوبة، فلا يمكن إخفاء الإجابات.
propose-write-how-often = اكتب الفاصل بين مرات التصويت رقمًا، مثل 2.
propose-say-how-often = حدّد الفاصل بين مرات التصويت.
propose-number-votes-must = يجب أن يكون عدد التصويتات من 2 إلى { $repeats_max }.
propose-enter-day-time-when-votes = أدخل يوم توقف التصويتات وساعته.
propose-time-when-votes-stop = موعد توقف التصويتات
propose-give-either-number = حدّد إما عدد التصويتات وإما موعد توقفها.
propose-vote-repeats-cannot = التصويت المتكرر لا يمكن أن ينتهي في موعد واحد. اختر كم يومًا يستمر.
propose-secret-vote-cannot-repeat = التصويت السري لا يمكن تكراره.
propose-computer = منطقة هذا الحاسوب
propose-present = (حاليًا { $needed } من { $electors })
propose-present-can-vote = عدد من يحق لهم التصويت حاليًا { $size }. أدخل رقمًا من 1 إلى { $size }، أو نسبة مثل 50%.
propose-too-few-for-secrecy = عدد من يحق لهم التصويت لا يكفي لتصويت سري: { $size }، والمطلوب { $needed }.
propose-write-how-many-must-vote = اكتب نسبة من يجب أن يصوّتوا، مثل 50% أو 2/3.
propose-you-can-only = لا يمكنك إلا اشتراط مصوّتين أكثر مما تشترطه القواعد. أدخل عددًا لا يقل عن { $people } أو نسبة لا تقل عن { $percent }%، أو اتركه فارغًا.
propose-you-can-only-ask = لا يمكنك إلا اشتراط مصوّتين أكثر مما تشترطه القواعد. أدخل نسبة لا تقل عن { $percent }%، أو اتركه فارغًا.
propose-you-can-only-ask-larger = لا يمكنك إلا اشتراط نسبة أكبر مما تشترطه القواعد، وهو { $share }.
propose-vote = أي تصويت
propose-a-vote-category = أي تصويت { $category }
propose-only-one-round = { $vote } له جولة واحدة فقط. اترك خانة الجولات فارغة.
propose-most-round-rounds = { $vote } له { $allowed ->
    [zero] { $allowed } جولة
    [one] جولة واحدة
    [two] جولتان
    [few] { $allowed } جولات
    [many] { $allowed } جولة
   *[other] { $allowed } جولة
  } على الأكثر.
propose-lasts-least = { $vote } لا تقل مدته عن { $least_s }.
propose-round-rounds-lasts-least = { $vote } من { $rounds ->
    [zero] { $rounds } جولة
    [one] جولة واحدة
    [two] جولتين
    [few] { $rounds } جولات
    [many] { $rounds } جولة
   *[other] { $rounds } جولة
  } لا تقل مدته عن { $least_s }.
propose-lasts-most = { $vote } لا تزيد مدته على { $voting_period_max_s }.
propose-options = الخيارات
propose-one-option-each-line = خيار واحد في كل سطر.
propose-write-cost-end = اكتب التكلفة في آخر كل سطر، مثل «أشجار: 1500».
propose-title = العنوان
propose-text = النص
propose-you-can-use = يمكنك استخدام **غامق**، و*مائل*، و## عناوين، و- قوائم، و[كلمات](https://address).
propose-submit-your-draft = تقديم مسودتك
propose-choose-other-settings = اختر بقية الإعدادات هنا. لتغيير العنوان أو النص أو الخيارات، <a>عُد إلى المسودة</a>.
propose-amend-motion = تعديل مشروع القرار
propose-write-whole-motion = اكتب مشروع القرار كاملًا كما ينبغي أن يكون. يصوّت الاجتماع على هذه الصياغة أولًا.
propose-what-do-you = ما الذي تريد اتخاذ قرار فيه؟
propose-meeting-whose-chair = هذا مخصص <a>لاجتماع</a> يفتح رئيسه التصويت ويغلقه.
propose-there-problem = هناك مشكلة
propose-you-not-signed = لم تسجّل الدخول. لتقديم مقترح، استخدم المتصفح الذي انضممت منه، أو انتقل إلى <a>مفاتيحك</a>.
propose-you-can-read = يمكنك القراءة في هذه المجموعة، ولا يمكنك تقديم مقترحات. يستطيع أحد المالكين تغيير دورك.
propose-run-off-between = هذه جولة إعادة بين الخيارات المتصدرة في <a>{ $original }</a>.
propose-copy-without-votes = هذه نسخة من <a>{ $original }</a>، من دون أصواته.
propose-look-over-times-settings = راجع مواعيدها وإعداداتها.
propose-draft-options-vote = في المسودة خيارات. التصويت بالموافقة أو المعارضة يُسقطها.
propose-budget = الميزانية
propose-currency = العملة
propose-like-chf-you = مثل € أو SAR. يمكنك تركها فارغة.
propose-how-many-elected = كم عدد من يُنتخبون؟
propose-leave-empty-single-winner = اتركه فارغًا لفائز واحد.
propose-how-many-can = كم يجوز لكل مصوّت أن يختار؟
propose-leave-empty-no-limit = اتركه فارغًا إن لم يكن هناك حد.
propose-raise-shares-spend = زيادة الحصص لإنفاق ما يتبقى
propose-what-if-options-tied = ماذا لو تعادلت الخيارات؟
propose-if-tie-decides = إن لم يحسم التعادل شيئًا، يمكنك إجراء جولة إعادة.
propose-add-none-these = إضافة «لا أحد من هؤلاء». إن فاز هذا الخيار بقي المقعد شاغرًا.
propose-what-does-need-win = ما الذي يلزم للفوز؟
propose-what-does-option = ما الذي يلزم الخيارَ ليفوز؟
propose-if-none-you = إن لم يحققه أي خيار، يمكنك إجراء جولة إعادة.
propose-large-amount-needs = المبلغ الكبير تلزمه أغلبية أكبر. اتركه فارغًا إن لم يكن هناك مبلغ.
propose-who-sees-answers = من يرى الإجابات؟
propose-let-only-some = قصر القرار على بعض الأعضاء
propose-choose-members-name = اختر أعضاء بالاسم، أو اختر فرقًا. إن لم تختر أحدًا، فالقرار للجميع.
propose-all-members-kind = أو كل الأعضاء من نوع معيّن
propose-whole-groups = أو فرق كاملة
propose-only-people-no-programs = الأشخاص فقط، دون البرامج
propose-more-settings = إعدادات أخرى
propose-when-does-voting-open = متى يُفتح التصويت؟
propose-everybody-can-always = يستطيع الجميع دائمًا أن يروا من صوّت.
propose-server-does-not = لا يسمح هذا الخادم بالتصويت السري. اطلب من مشغِّله أن يسمح به.
propose-secret-votes-need = يحتاج التصويت السري إلى لجنة، وليس لهذا الخادم لجنة. اطلبها من مشغِّله.
propose-what-does-need-pass = ما الذي يلزم لقبوله؟
propose-share-votes-needs = نسبة الأصوات اللازمة
propose-hint-threshold = مثل 80% أو 4/5. اتركها فارغة لتسري القاعدة المعتادة.
propose-how-rankings-counted = كيف تُفرز الترتيبات؟
propose-how-important = ما مدى أهميته؟
propose-more-important-decision = القرار الأهم تلزمه أغلبية أكبر.
propose-how-many-must-vote = كم يجب أن يصوّت؟
propose-like-4-people = عدد أشخاص مثل 4، أو نسبة مثل 50% أو 2/3. اتركه فارغًا لتسري القاعدة المعتادة.
propose-how-much-does = بكم يُحتسب الصوت الغائب ضد المقترح؟
propose-like-1-10 = مثل 1/10، أي عُشر صوت. عندئذ تلزم أغلبية أكبر كلما قلّت المشاركة.
propose-approve-early-once = قبوله مبكرًا متى ظل حائزًا الأغلبية المطلوبة لمدة
propose-like-7-days = عدد الأيام، مثل 7. وحتى ذلك الحين يستطيع الأعضاء تغيير أصواتهم.
propose-how-many-rounds-most = كم جولة على الأكثر؟
propose-after-round-without = بعد جولة بلا قرار، يصوّت الأعضاء من جديد.
propose-repeat-vote = تكرار هذا التصويت
propose-repeat-every = يتكرر كل
propose-unit = الوحدة
propose-after-days-weeks = عند التكرار بالأيام أو الأسابيع أو الأشهر، يُفتح التصويت في الساعة نفسها بتوقيت { $zone }.
propose-number-votes-all = إجمالي عدد التصويتات
propose-votes-stop = أو تتوقف التصويتات في
propose-why-do-you-propose = لماذا تقترحه؟
propose-what-effect-do = ما الأثر الذي تتوقعه؟
propose-like-no-leaks-winter = مثل «لا تسرب للمياه هذا الشتاء».
propose-report-effect-after = تقديم تقرير عن الأثر بعد
propose-like-180-days = عدد الأيام من انتهاء التصويت، مثل 180.
propose-check-before-you-open = مراجعة قبل الفتح
propose-write-others-first = كتابته مع آخرين أولًا

## questions

questions-nobody-can-comment = لا يستطيع أحد التعليق أثناء تصويت مخفي أو سري، لأن التعليق قد يكشف إجابة.
questions-comments-can-added = لا تُضاف التعليقات إلا والمقترح قيد المراجعة أو قيد التصويت.
questions-questions-answers = أسئلة وأجوبة
questions-proposal-written-draft = كُتب هذا المقترح في <a>مسودة</a>.
questions-read-comment-all-comments = قراءة { $count ->
    [zero] كل التعليقات ({ $count })
    [one] التعليق
    [two] التعليقين
    [few] كل التعليقات ({ $count })
    [many] كل التعليقات ({ $count })
   *[other] كل التعليقات ({ $count })
  }
questions-ask-answer-question = طرح سؤال أو الرد عليه
questions-read-comments = قراءة التعليقات
questions-ask-question = طرح سؤال
questions-questions-about = أسئلة عن { $title }
questions-nobody-asked-anything = لم يسأل أحد عن شيء.
questions-your-question-answer = سؤالك أو جوابك
questions-not-signed = بلا توقيع.
questions-comments-not-part = التعليقات ليست جزءًا من المقترح، ولا يصوّت عليها أحد. لا يراها إلا أعضاء مجموعتك.

## refusal

refusal-unknown-proposal = لا يوجد مقترح كهذا
refusal-unknown-member = لا يوجد عضو كهذا
refusal-not-in-electorate = لم تكن من أصحاب حق التصويت عند فتحه
refusal-voter-removed = انتهت عضويتك، فلا يمكنك التصويت
refusal-below-awareness-floor = مستوى الوعي المبلَّغ عنه لديك أقل مما يتطلبه هذا التصويت
refusal-voter-suspended = صدر قرار بإيقافك، فلا يمكنك التصويت
refusal-voter-not-named = يحدد هذا المقترح المصوّتين بأسمائهم، ولست منهم
refusal-voter-filtered-out = هذا التصويت مقصور على فرق معيّنة أو أنواع معيّنة من الأعضاء، ولست منهم
refusal-voter-not-attested = لا يمكنك التصويت إلا بعد أن تؤكد خدمة التسجيل مفتاحك
refusal-voter-joined-later = انضممت بعد فتح التصويت؛ يمكنك المشاركة في التصويتات اللاحقة
refusal-voter-not-decider = يمس هذا المقترح جميع المجموعات، ولست ممن يقررون في ذلك
refusal-key-too-new = يمس هذا المقترح جميع المجموعات، وقد أعطاك شخص آخر هذا المفتاح منذ أقل من سبعة أيام
refusal-key-cannot-replace = سبق أن صوّتَّ في هذا التصويت السري، ولا يمكن تغيير ذلك بمفتاح أعطاك إياه شخص آخر أثناء التصويت
refusal-voter-left-group = لم تعد في أي فريق يتوجه إليه هذا الطلب
refusal-already-voted = سبق أن صوّتَّ في هذه الجولة
refusal-newer-vote-counts = هناك صوت أحدث لك محتسَب بالفعل؛ راجع ساعة هذا الجهاز، وصوّت من جديد
refusal-voting-not-open = لم يُفتح التصويت بعد
refusal-voting-opens-later = يُفتح التصويت في { $time }
refusal-voting-closed = انتهى التصويت
refusal-invalid-choice = هذه الإجابة غير ممكنة في هذا التصويت
refusal-nothing-chosen = اختر خيارًا واحدًا على الأقل، أو امتنع
refusal-equal-ranks = أعطِ كل مرتبة لخيار واحد فقط
refusal-credits-on-both-sides = أنفق نقاطك على جانب واحد فقط: الموافقة أو المعارضة
refusal-too-many-credits = لديك { $credits ->
    [zero] { $credits } نقطة
    [one] نقطة واحدة
    [two] نقطتان
    [few] { $credits } نقاط
    [many] { $credits } نقطة
   *[other] { $credits } نقطة
  }، ولا يمكنك إنفاق { $spent }
refusal-vote-is-secret = هذا التصويت سري، وورقة اقتراعك لم تُشفَّر؛ أعد تحميل الصفحة
refusal-too-many-replacements = في التصويت السري يمكنك تغيير صوتك { $max ->
    [zero] { $max } مرة
    [one] مرة واحدة
    [two] مرتين
    [few] { $max } مرات
    [many] { $max } مرة
   *[other] { $max } مرة
  } على الأكثر
refusal-no-room-for-reasons = نفدت سعة المجموعة؛ صوّت بسبب أقصر، أو اطلب من المشغِّل سعة أكبر
refusal-ballots-deleted = حُذفت أوراق اقتراع هذا التصويت
refusal-signed-other-content = ما وقّعته لم يعد مطابقًا؛ أعد تحميل الصفحة
refusal-wrong-clock = تاريخ التوقيع أقدم أو أحدث من المسموح؛ راجع ساعة هذا الجهاز، وحاول مجددًا
refusal-bad-signature = التوقيع غير صالح
refusal-key-not-yours = هذا المفتاح ليس من مفاتيحك، أو انتهت صلاحيته
refusal-key-in-use = هذا المفتاح يخص أحد الأعضاء بالفعل
refusal-too-many-keys = يجوز أن يكون للعضو { $max ->
    [zero] { $max } مفتاح
    [one] مفتاح واحد
    [two] مفتاحان
    [few] { $max } مفاتيح
    [many] { $max } مفتاحًا
   *[other] { $max } مفتاح
  } على الأكثر؛ أنهِ صلاحية مفتاح لم يعد يُستخدم
refusal-too-many-former-keys = تجاوز هذا العضو العدد المسموح من المفاتيح السابقة؛ اطلب مساعدة مسؤول النظام
refusal-unknown-key = ليس للعضو مفتاح كهذا
refusal-last-key = هذا آخر مفتاح للعضو، فلا يمكن إنهاء صلاحيته
refusal-key-not-given = لا يمكنك رفض مفتاح إلا إذا أعطاك إياه شخص آخر في الأيام السبعة الأخيرة
refusal-key-cannot-refuse = لا يمكنك رفض مفتاح جديد إلا بمفتاح كان لديك قبله
refusal-may-not-change-key = لا يحق لك تغيير مفاتيح هذا العضو
refusal-text-too-long = { $field }: النص أطول من المسموح؛ طوله { $found }، والحد { $max }
refusal-wrong-length = { $field }: يجب أن يكون الطول من 1 إلى { $max }
refusal-not-one-line = { $field }: اكتب سطرًا واحدًا، بلا رموز خاصة
refusal-out-of-range = { $field }: اختر قيمة من { $least } إلى { $most }
refusal-field-required = تشترط القواعد قيمة في { $field }
refusal-not-a-name = يجوز أن يضم الاسم من 1 إلى 64 من الحروف من A إلى Z والأرقام والعلامات «. _ : -»، ويجب أن يبدأ بحرف أو رقم
refusal-time-passed = فات هذا الموعد
refusal-opens-too-late = يجب أن يُفتح التصويت في موعد أقصاه { $latest }
refusal-deadline-out-of-range = يجب أن ينتهي التصويت بين { $earliest } و{ $latest }
refusal-period-out-of-range = يجب أن تكون مدة التصويت بين { $least_s } و{ $most_s }
refusal-too-many-rounds = يجوز أن يكون لهذا التصويت { $max ->
    [zero] { $max } جولة
    [one] جولة واحدة
    [two] جولتان
    [few] { $max } جولات
    [many] { $max } جولة
   *[other] { $max } جولة
  } على الأكثر
refusal-option-count = يحتاج التصويت بين خيارات إلى ما بين خيارين و{ $max ->
    [zero] { $max } خيار
    [one] خيار واحد
    [two] خيارين
    [few] { $max } خيارات
    [many] { $max } خيارًا
   *[other] { $max } خيار
  }
refusal-option-twice = أحد الخيارات مذكور مرتين
refusal-threshold-too-low = يجب أن تكون الأغلبية أكثر من نصف الأصوات
refusal-threshold-below-rules = هذا النوع من المقترحات تلزمه أغلبية لا تقل عن { $least }
refusal-quorum-below-rules = تشترط القواعد نصابًا لا يقل عن { $least }، ولا يجوز للمقترح إلا رفعه
refusal-method-too-weak = المقترح بهذه الأهمية تلزمه طريقة الفرز المعتادة
refusal-options-too-important = لا يجوز أن يكون للتصويت بين خيارات هذه الأهمية؛ اختاروا الخيار أولًا في تصويت عادي، ثم صوّتوا عليه بالموافقة أو المعارضة
refusal-tier-not-met = هذا المبلغ تلزمه أغلبية أكبر أو اعتمادات أكثر مما يشترطه المقترح
refusal-too-few-voters = يحتاج هذا التصويت إلى { $min ->
    [zero] { $min } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $min } أعضاء
    [many] { $min } عضوًا
   *[other] { $min } عضو
  } على الأقل ممن يحق لهم التصويت، وليس فيه إلا { $found }
refusal-too-many-voters = لا يجوز أن يزيد المصوّتون على المقترح عن { $max ->
    [zero] { $max } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $max } أعضاء
    [many] { $max } عضوًا
   *[other] { $max } عضو
  }
refusal-elector-not-attested = لا يستطيع العضو { $member } التصويت إلا بعد أن تؤكد خدمة التسجيل مفتاحه
refusal-empty-group = لا أحد في الفريق { $group }
refusal-nobody-has-power = ليس لأي من المصوّتين قوة تصويتية
refusal-repeats-with-deadline = التصويت المتكرر تلزمه مدة بدل موعد انتهاء ثابت
refusal-repeats-without-end = يجب أن يُجرى التصويت المتكرر من مرتين إلى { $max ->
    [zero] { $max } مرة
    [one] مرة واحدة
    [two] مرتين
    [few] { $max } مرات
    [many] { $max } مرة
   *[other] { $max } مرة
  }
refusal-repeats-too-soon = يجب أن ينتهي كل تصويت قبل فتح التالي
refusal-secret-not-allowed = التصويت السري غير مسموح به هنا
refusal-secret-not-ready = لا تستطيع اللجنة إجراء تصويت سري حاليًا
refusal-secret-method = التصويت السري لا يمكن فرزه بهذه الطريقة
refusal-secret-repeats = التصويت المتكرر لا يمكن أن يكون سريًا
refusal-secret-rounds = للتصويت السري جولة واحدة فقط
refusal-secret-against-rules = قواعد هذه المجموعة لا تتوافق مع التصويت السري
refusal-too-many-open = يجوز أن يكون لك { $max ->
    [zero] { $max } مقترح مفتوح
    [one] مقترح مفتوح واحد
    [two] مقترحان مفتوحان
    [few] { $max } مقترحات مفتوحة
    [many] { $max } مقترحًا مفتوحًا
   *[other] { $max } مقترح مفتوح
  } على الأكثر؛ انتظر حتى ينتهي مقترح
refusal-may-not-propose = لا يحق لك تقديم مقترحات حاليًا
refusal-not-your-proposal = لا يحق لك فعل هذا بمقترح غيرك
refusal-vote-of-electors = صار هذا التصويت ملكًا للمصوّتين، ولا يلغيه إلا مدير أو مسؤول النظام
refusal-wrong-status = هذا غير ممكن في الحالة الراهنة للمقترح؛ أعد تحميل الصفحة
refusal-too-early = هذا متاح ابتداءً من { $time }
refusal-too-late = كان هذا متاحًا حتى { $time }
refusal-not-certified = لم تؤكد اللجنة النتيجة بعد؛ حاول مجددًا بعد قليل
refusal-already-appealed = سبق أن طعنت في هذا القرار
refusal-too-many-appeals = سبق أن طعن { $max ->
    [zero] { $max } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $max } أعضاء
    [many] { $max } عضوًا
   *[other] { $max } عضو
  } من المصوّتين، والمراجعة جارية
refusal-may-not-appeal = لا يطعن في المقترح إلا أصحاب حق التصويت عليه
refusal-may-not-review = لا يبتّ في الطعن إلا المراجعون ومسؤولو النظام
refusal-delegation-to-self = لا يمكنك تفويض نفسك
refusal-delegation-circle = سيعود صوتك إليك، أو سينتقل مرات أكثر من المسموح؛ فوّض شخصًا آخر
refusal-delegation-too-long = ستنتقل الأصوات أكثر من { $max ->
    [zero] { $max } مرة
    [one] مرة واحدة
    [two] مرتين
    [few] { $max } مرات
    [many] { $max } مرة
   *[other] { $max } مرة
  }؛ فوّض من يصوّت بنفسه
refusal-member-exists = المعرّف { $member } مستخدَم
refusal-member-removed = انتهت عضوية { $member }
refusal-readers-may-not = يمكنك هنا القراءة فقط؛ يستطيع أحد مالكي المجموعة منحك دورًا آخر
refusal-may-not-change-members = لا يحق لك إضافة هذا العضو أو إزالته
refusal-may-not-give-roles = لا يمنح الأدوار إلا مالكو المجموعة
refusal-may-not-change-groups = لا يغيّر الفرق إلا مديرو المجموعة ومالكوها
refusal-group-of-rule = لا يغيّر الفريق { $group } إلا المالكون، لأنه مذكور في إحدى قواعد الاعتماد
refusal-too-many-groups = يجوز أن يكون العضو في { $max ->
    [zero] { $max } فريق
    [one] فريق واحد
    [two] فريقين
    [few] { $max } فرق
    [many] { $max } فريقًا
   *[other] { $max } فريق
  } على الأكثر
refusal-may-not-rename = لا يغيّر هذا الاسم إلا العضو نفسه ومالكو المجموعة
refusal-space-limit = بلغت المجموعة أحد حدودها؛ يستطيع المشغِّل رفعه
refusal-space-closed = المجموعة مغلقة، لأنها ستُحذف
refusal-forbidden = لا يحق لك فعل هذا
refusal-may-not-change-look = لا يغيّر مظهر المجموعة إلا المشغِّلون ومالكوها
refusal-not-a-colour = هذا ليس لونًا صالحًا
refusal-colour-too-pale = النص بهذا اللون أبهت من أن يُقرأ؛ استخدم لونًا أغمق، مثل { $colour }
refusal-logo-format = يجب أن يكون الشعار صورة PNG أو JPEG أو WebP
refusal-logo-animated = يجب ألّا يكون الشعار متحركًا
refusal-logo-too-large = الشعار أكبر من المسموح؛ صغّره
refusal-draft-not-found = لم يعد هذا موجودًا، أو لا يحق لك رؤيته
refusal-draft-deleted = حُذف هذا
refusal-draft-forbidden = لا يحق لك إجراء هذا التغيير
refusal-key-unknown-after-restore = لا تعرف المنظومة هذا المفتاح؛ فقد أضاعت الاستعادة المفاتيح التي أُضيفت بين { $returned_to } و { $at }
refusal-draft-too-large = هذا أطول من المسموح؛ سيبلغ حجمه { $found ->
    [zero] { $found } بايت
    [one] بايتًا واحدًا
    [two] بايتين
    [few] { $found } بايتات
    [many] { $found } بايتًا
   *[other] { $found } بايت
  }، والحد { $max }
refusal-draft-full = لا متسع للمزيد، فقد بُلغ الحد وهو { $max }
refusal-draft-version-unknown = لم تصل آخر تغييراتك إلى هنا بعد؛ احتفظ بنصك وحاول مجددًا
refusal-draft-submitted = صارت المسودة مقترحًا، ولم يعد تغييرها ممكنًا
refusal-too-many-drafts = يجوز أن يكون لك { $max ->
    [zero] { $max } مسودة
    [one] مسودة واحدة
    [two] مسودتان
    [few] { $max } مسودات
    [many] { $max } مسودة
   *[other] { $max } مسودة
  } على الأكثر؛ قدّم مسودة أو احذفها
refusal-may-not-write = يمكنك القراءة هنا، ولا يمكنك الكتابة
refusal-comments-paused = لا يستطيع أحد التعليق أثناء تصويت مخفي أو سري
refusal-comments-closed = لا يقبل هذا المقترح تعليقات الآن
refusal-search-empty = لا توجد كلمة للبحث عنها
refusal-search-too-long = عبارة البحث أطول من المسموح؛ استخدم كلمات أقل
refusal-meeting-may-not-take-part = لا يشارك في الاجتماع إلا الأعضاء الذين يحق لهم التصويت
refusal-meeting-may-not-call = لا يدعو إلى اجتماع إلا المديرون والمالكون
refusal-meeting-may-not-preside = هذا متاح لرئيس الاجتماع ونائبه فقط
refusal-meeting-may-not-keep-minutes = لا يكتب المحضر أو يوقّعه إلا رئيس الاجتماع ونائبه وأمين السر
refusal-meeting-unknown = ليس لمجموعتك اجتماع كهذا
refusal-meeting-no-rules = لم يقرّ الأعضاء قواعد للاجتماعات بعد
refusal-meeting-rules-changed = غيّر الأعضاء القواعد بعد جدولة هذا الاجتماع؛ أعد جدولته
refusal-meeting-rules-not-alone = يجب أن تكون قواعد الاجتماعات المحتوى الوحيد لمقترحها
refusal-meeting-planned = سبقت جدولة هذا الاجتماع
refusal-meeting-length = يجب أن ينتهي الاجتماع بعد بدئه، وفي غضون يوم
refusal-meeting-too-far-ahead = لا يجوز جدولة اجتماع قبل موعده بأكثر من سنة
refusal-meeting-same-officer = يجب أن يكون رئيس الاجتماع ونائبه وأمين السر أعضاء مختلفين
refusal-meeting-no-voter = ليس لدى { $member } عضوية تخوّل التصويت
refusal-meeting-short-notice = تشترط القواعد مهلة إخطار لا تقل عن { $days ->
    [zero] { $days } يوم
    [one] يوم واحد
    [two] يومين
    [few] { $days } أيام
    [many] { $days } يومًا
   *[other] { $days } يوم
  }، فأقرب موعد لبدء الاجتماع هو { $earliest }
refusal-meeting-noticed = سبق إرسال الإخطار بهذا الاجتماع
refusal-meeting-not-noticed = لم يرسل أحد إخطارًا بهذا الاجتماع
refusal-meeting-not-an-item = لا يُدرج في جدول الأعمال إلا مقترحات هذا الاجتماع التي لم يُفتح التصويت عليها
refusal-meeting-over = انتهى الاجتماع
refusal-meeting-not-over = لم ينتهِ الاجتماع بعد؛ أنهِه أولًا
refusal-meeting-full = لا متسع في الاجتماع للمزيد من هذا، فقد بُلغ الحد وهو { $max }
refusal-meeting-no-proxies = قواعد الاجتماعات لا تجيز التوكيلات
refusal-meeting-own-proxy = لا يمكنك توكيل نفسك
refusal-meeting-holds-proxy = أنت تحمل توكيلًا، ولا يمكنك نقله إلى غيرك؛ ردّه أولًا
refusal-meeting-gave-proxy = منحتَ توكيلًا، فلا يمكنك حمل توكيل؛ اسحب توكيلك أولًا
refusal-meeting-no-proxy = ليس لديك توكيل من { $member } لهذا الاجتماع
refusal-meeting-too-many-proxies = تجيز القواعد للعضو حمل { $max ->
    [zero] { $max } توكيل
    [one] توكيل واحد
    [two] توكيلين
    [few] { $max } توكيلات
    [many] { $max } توكيلًا
   *[other] { $max } توكيل
  } على الأكثر
refusal-meeting-unfit-setting = لا يجوز هذا الإعداد لتصويت في اجتماع: { $setting }
refusal-meeting-deadline = يجب أن يكون موعد انتهاء التصويت هو أقصى موعد لانتهاء الاجتماع، { $time }
refusal-meeting-same-text = المقترح { $proposal } له النص نفسه أو هو نسخة منه، ولا يصوّت الاجتماع على النص إلا مرة واحدة
refusal-meeting-foreign-proposal = ليس { $proposal } من مقترحات هذا الاجتماع
refusal-meeting-not-on-agenda = لا تجيز القواعد إلا التصويتات الواردة في الإخطار
refusal-meeting-chair-opens = لا يفتح التصويت في الاجتماع إلا رئيسه أو نائبه
refusal-meeting-chair-cancels = لا يلغي التصويت في الاجتماع إلا رئيسه أو نائبه
refusal-meeting-vote-running = لا نتيجة بعد للمقترح { $proposal }
refusal-meeting-no-quorum = الحاضرون والممثَّلون { $found ->
    [zero] { $found } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $found } أعضاء
    [many] { $found } عضوًا
   *[other] { $found } عضو
  }، والنصاب { $needed }
refusal-meeting-no-time-left = يجب أن يستمر هذا التصويت لمدة { $period_s }، والاجتماع ينتهي قبل ذلك
refusal-meeting-unsigned = جُدول الاجتماع قبل وجود لجنة، فلا تستطيع اللجنة فحصه؛ أعد جدولته
refusal-meeting-round-not-open = جولة التصويت هذه غير مفتوحة
refusal-meeting-last-call-begun = بدأ النداء الأخير، ولا يمكن تكراره أو سحبه
refusal-meeting-visible-answers = فرز هذا التصويت ظاهر للجميع، لذا ينتهي حين يصوّت كل الحاضرين
refusal-meeting-needs-reason = هناك من صوّت، فيلزم ذكر سبب في المحضر
refusal-meeting-not-amendable = لا يمكن تعديل { $proposal }، لأنه ليس مشروع قرار ينتظر التصويت عليه بالموافقة أو المعارضة
refusal-meeting-other-settings = يجب أن يطابق هذا المقترح { $proposal } في طريقة التصويت والنصاب والإعدادات
refusal-meeting-amendment-not-passed = لم يُقبل { $proposal } تعديلًا على مشروع القرار هذا
refusal-meeting-other-wording = يجب أن تطابق صياغة هذا المقترح صياغة { $proposal } تمامًا
refusal-meeting-amended = المقترح { $proposal } تعديل على مشروع القرار هذا؛ صوّتوا عليه أولًا، وإن قُبل فاطرح مشروع القرار المعدَّل
refusal-meeting-other-candidates = يجب أن يحمل هذا المقترح نصوص { $proposal }، وألّا يضم إلا من بقي فيه من المرشحين
refusal-meeting-unsigned-copy = يجب أن يوقّع رئيس الاجتماع هذا المقترح
refusal-meeting-no-tie = لم ينتهِ { $proposal } بتعادل غير محسوم
refusal-meeting-lot-options = يجب أن تحدد القرعة { $count } من الخيارات المتعادلة
refusal-meeting-lot-recorded = سبق تسجيل قرعة هذا التصويت
refusal-meeting-lot-witness = يجب أن يؤكد القرعة نفسها عضو آخر من الحاضرين
refusal-meeting-minutes-signed = المحضر موقَّع، ولا يمكن تغييره
refusal-meeting-other-draft = هذه ليست أحدث مسودة للمحضر؛ اقرأه من جديد
refusal-meeting-misplaced-entry = هذا القيد ليس في موضعه من سجل الاجتماع
refusal-meeting-only-wording = حسم هذا التعديل صياغة { $proposal } فقط، فلا شيء فيه للتنفيذ
refusal-busy = الطلبات كثيرة جدًا؛ انتظر قليلًا، وحاول مجددًا
refusal-no-leader = لا تستطيع المنظومة الاستجابة الآن؛ حاول مجددًا بعد قليل
refusal-outcome-unknown = ليس مؤكدًا أن هذا وصل؛ أرسله مجددًا، فلا شيء يُنفَّذ مرتين
refusal-ballot-held = لم يُسجَّل صوتك بعد، لكنه قد يُحتسب؛ أرسله مجددًا لتعرف
refusal-field-title = العنوان
refusal-field-description = الوصف
refusal-field-reason = السبب
refusal-field-name = الاسم
refusal-field-report = التقرير
refusal-field-agenda = جدول الأعمال
refusal-meeting-overtaken = غيّر التعديل { $proposal } الصياغة من قبل. اطرح مشروع القرار مجددًا، ثم انقل هذا التعديل إلى الصياغة الجديدة
refusal-meeting-count-seen = أُلغي التصويت { $proposal } والفرز ظاهر للجميع، لذا لا يمكن لهذا الاجتماع إعادته

## registrar

registrar-request-requests-pending = هناك { $max ->
    [zero] { $max } طلب
    [one] طلب واحد
    [two] طلبان
    [few] { $max } طلبات
    [many] { $max } طلبًا
   *[other] { $max } طلب
  } قيد الانتظار بالفعل؛ حاول مجددًا بعد أن يبتّ المشغِّل في بعض الطلبات
registrar-operator-refused-your = رفض المشغِّل طلبك؛ اسأله عن السبب، أو سجّل الدخول إن كانت خدمة التسجيل هذه تتيح ذلك
registrar-invitation-incomplete-changed = الدعوة ناقصة أو غُيّرت، أو هي من خدمة تسجيل أخرى: انسخ الرابط كاملًا
registrar-invitation-another-cluster = الدعوة لمنظومة أخرى
registrar-invitation-expired-ask = انتهت صلاحية الدعوة؛ اطلب دعوة أخرى
registrar-invitation-another-key = الدعوة لمفتاح آخر
registrar-registration-damaged-not = التسجيل تالف، أو غير موقَّع بمفتاح العضو الجديد
registrar-registration-does-not = التسجيل لا يطابق الدعوة
registrar-file-larger-than-mb = الملف أكبر من { $size } ميغابايت
registrar-another-list-being = تجري قراءة قائمة أخرى؛ حاول مجددًا بعد قليل
registrar-file-did-not = لم يصل الملف خلال { $seconds ->
    [zero] { $seconds } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $seconds } ثوانٍ
    [many] { $seconds } ثانية
   *[other] { $seconds } ثانية
  }
registrar-nobody-invited-correct = لم يُدعَ أحد؛ صحّح الصفوف المشكوك فيها أولًا
registrar-space-room-more = { $free ->
    [zero] لا تتسع المجموعة لأي شخص آخر
    [one] لا تتسع المجموعة إلا لشخص آخر واحد
    [two] لا تتسع المجموعة إلا لشخصين آخرين
    [few] لا تتسع المجموعة إلا لإضافة { $free } أشخاص
    [many] لا تتسع المجموعة إلا لإضافة { $free } شخصًا
   *[other] لا تتسع المجموعة إلا لإضافة { $free } شخص
  }، والمطلوب { $new }؛ أبطل الدعوات التي لا حاجة إليها، أو راجع المشغِّل
registrar-column = العمود «{ $heading }»: { $meaning }.
registrar-file = الملف { $format }.
registrar-problem-in-line = السطر { $line }: { $reason }
registrar-only-owners-can = لا يمنح الأوزان ولا يطلب المفاتيح البديلة إلا المالكون
registrar-nobody-id-invited = لم يُدعَ إلى مجموعتك أحد بهذا المعرّف
registrar-only-owners-managers = لا يتولى الدعوات إلا المالكون والمديرون
registrar-only-operator-invites = لا يدعو إلى المجموعة `default` إلا المشغِّل
registrar-only-operator-can = لا ينشئ دعوة تمنح دورًا أو يستبدلها إلا المشغِّل
registrar-person-joined-already = سبق أن انضم هذا الشخص
registrar-only-whoever-made = لا يجدد هذه الدعوة إلا من أنشأها
registrar-invitation-already-been-used = سبق استخدام الدعوة
registrar-only-operator-can-revoke = لا يبطل هذا الرابط إلا المشغِّل
registrar-member-key-keys = لدى هذا العضو { $max ->
    [zero] { $max } مفتاح
    [one] مفتاح واحد
    [two] مفتاحان
    [few] { $max } مفاتيح
    [many] { $max } مفتاحًا
   *[other] { $max } مفتاح
  } بالفعل؛ اطلب من المشغِّل إبطال ما فُقد
registrar-newer-invitation-replaced = حلّت دعوة أحدث محل هذه الدعوة؛ استخدم أحدث رابط
registrar-invitation-revoked-ask = أُبطلت الدعوة؛ اطلب دعوة أخرى
registrar-space-invitation-does = المجموعة التي تخصها الدعوة لم تعد موجودة
registrar-link-incomplete-changed = الرابط ناقص أو غُيّر: انسخ الرابط كاملًا
registrar-link-expired-create = انتهت صلاحية الرابط؛ أنشئ رابطًا آخر
registrar-link-another-site = الرابط لموقع آخر
registrar-key-neither-works = هذا المفتاح لا يعمل وليس في الانتظار؛ اطلب رابطًا آخر
registrar-key-refused-link = رُفض هذا المفتاح، أو أُبطل رابطه؛ تحتاج إلى رابط جديد
registrar-you-key-keys = لديك { $max ->
    [zero] { $max } مفتاح
    [one] مفتاح واحد
    [two] مفتاحان
    [few] { $max } مفاتيح
    [many] { $max } مفتاحًا
   *[other] { $max } مفتاح
  } بالفعل؛ أبطل مفتاحًا أولًا
registrar-member-removed = أُزيل العضو
registrar-column-name = الاسم
registrar-column-first-name = الاسم الأول
registrar-column-middle-name = الاسم الأوسط
registrar-column-last-name = اسم العائلة
registrar-column-mail = عنوان البريد
registrar-column-id = المعرّف
registrar-column-weight = وزن الصوت
registrar-column-other = غير مستخدَم
registrar-list-is-markup = هذه صفحة ويب أو ملف XML، وليست جدولًا؛ صدّر القائمة بصيغة CSV أو xlsx
registrar-list-is-json = هذا ملف JSON، وليس جدولًا؛ صدّر القائمة بصيغة CSV أو xlsx
registrar-list-is-vcard = هذا دفتر عناوين (vCard)، وليس جدولًا؛ صدّر القائمة بصيغة CSV أو xlsx
registrar-list-names-nobody = ليس في القائمة أي اسم
registrar-list-more-than = في القائمة أكثر من { $max ->
    [zero] { $max } صف
    [one] صف واحد
    [two] صفين
    [few] { $max } صفوف
    [many] { $max } صفًا
   *[other] { $max } صف
  }؛ قسّمها
registrar-line-list-more = السطر { $line }: في القائمة أكثر من { $max ->
    [zero] { $max } عمود
    [one] عمود واحد
    [two] عمودين
    [few] { $max } أعمدة
    [many] { $max } عمودًا
   *[other] { $max } عمود
  }
registrar-line-not-clear = السطر { $line }: لا يتضح أي عمود فيه الأسماء؛ اجعل عنوانه «Name»، أو استخدم عمودين «First name» و«Last name»
registrar-sheet-no-heading = ليس في الورقة «{ $sheet }» عنوان عمود مثل «Name»؛ أضف واحدًا، أو انقل ورقة الأعضاء إلى المقدمة
registrar-line-two-columns = السطر { $line }: لعمودين عنوان مثل «{ $heading }»؛ غيّر اسم أحدهما أو أزله
registrar-kind-file-cannot = لا يمكن قراءة هذا النوع من الملفات؛ احفظ القائمة بصيغة CSV أو xlsx
registrar-file-larger-than = الملف أكبر من { $size } ميغابايت؛ قسّمه
registrar-row-longer-than = الصف أطول من { $size } ميغابايت؛ احذف بعض الأعمدة
registrar-workbook-too-large = المصنف أكبر من المسموح بعد فك ضغطه؛ احفظ الورقة بصيغة CSV بحجم لا يزيد على { $size } ميغابايت
registrar-workbook-damaged-open = المصنف تالف؛ افتحه واحفظه من جديد
registrar-choose-encoding = النص غير صالح بترميز { $encoding }؛ اختر ترميزه، مثل windows-1252، أو احفظه في Excel بصيغة «CSV UTF-8»، أو ارفع المصنّف (.xlsx) نفسه
registrar-quotation-mark-missing = تنقص علامة اقتباس
registrar-fault-in-line = السطر { $line }: { $reason }
registrar-name-missing = الاسم غير مذكور
registrar-looks-like-title = يبدو «{ $cell }» عنوانًا أو مجموعًا أو ملاحظة؛ أزل الصف، أو أضف عنوان بريد أو معرّفًا إن كان عضوًا
registrar-looks-like-title-heading = يبدو «{ $cell }» عنوانًا للقائمة أو لعمود؛ أزل الصف، أو اجعل عنوان العمود «Name»
registrar-not-single-name = ليس «{ $cell }» اسمًا واحدًا؛ تأكد أن الصف يوافق عناوين الأعمدة
registrar-several-names = يبدو أن «{ $cell }» عدة أشخاص؛ ضع كل شخص في سطر مستقل، أو اكتب الاسم دون فواصل
registrar-not-an-address = ليس «{ $cell }» عنوان بريد؛ صحّحه أو احذفه
registrar-name-damaged-letters = في الاسم «{ $name }» حروف تالفة؛ صحّحه، أو احفظ القائمة بصيغة xlsx
registrar-name-longer-than = الاسم أطول من { $max ->
    [zero] { $max } حرف
    [one] حرف واحد
    [two] حرفين
    [few] { $max } أحرف
    [many] { $max } حرفًا
   *[other] { $max } حرف
  }
registrar-cell-too-long = إحدى الخلايا أطول من أن تكون اسمًا أو عنوان بريد أو معرّفًا أو وزنًا
registrar-row-more-cells = خلايا الصف أكثر من عناوين الأعمدة؛ ضع النص الذي يحتوي على الفاصل بين علامتي اقتباس
registrar-mail-address-wrong = عنوان البريد في غير عموده؛ تأكد أن الصف يوافق عناوين الأعمدة
registrar-row-above-headings = الصف فوق عناوين الأعمدة؛ انقله تحتها، أو أزله
registrar-not-valid-id = ليس «{ $cell }» معرّفًا صالحًا؛ استخدم الحروف من A إلى Z والأرقام والنقاط والشرطات، أو اترك الخلية فارغة
registrar-weight-not-whole = الوزن «{ $cell }» ليس عددًا صحيحًا من 1 إلى { $max }، بلا نقطة ولا فاصلة
registrar-only-owner-can = لا يمنح أحدًا وزنًا غير 1 إلا المالك
registrar-line-same-id = في السطر { $line } المعرّف نفسه
registrar-line-seems-same = يبدو أن في السطر { $line } الشخص نفسه؛ إن كانا شخصين، فأضف إلى أحد الاسمين ما يميّزه
registrar-id-belongs-correct = المعرّف يخص «{ $name }»؛ صحّح المعرّف أو الاسم
registrar-may-who-invited = قد يكون هذا الشخص هو «{ $name }» الذي سبقت دعوته؛ إن كان كذلك فأزل الصف أو ضع { $id } في عمود «id»؛ وإلا فاذكر الشخصين باسمين يميّزان بينهما
registrar-list-does-not = لا تغيّر القائمة أوزان من انضموا.
registrar-new-people-get = يحصل الجدد على معرّفات تُنشأ تلقائيًا، لا على المعرّفات التي في القائمة.
registrar-check-line-name = تأكد أن الاسم في السطر { $line } هو «{ $name }».
registrar-list-no-headings = ليس في القائمة عناوين أعمدة، لذا يُقرأ صفها الأول على أنه شخص.
registrar-two-rows-read-headings = قُرئ صفان على أنهما عناوين أعمدة: { $lines }.
registrar-titles-repeated-headings-skipped = جرى تخطي العناوين وعناوين الأعمدة المكررة: { $lines }.
registrar-first-last-name-missing = الاسم الأول أو اسم العائلة غير مذكور: { $lines }.
registrar-mail-address-missing = عنوان البريد غير مذكور أو غير صالح: { $lines }.
registrar-weight-missing-taken = الوزن غير مذكور، فيُعدّ 1: { $lines }.
registrar-rows-same-name = الصفوف التي تحمل الاسم نفسه تُعدّ أشخاصًا مختلفين: { $lines }.
registrar-everybody-gets-one = لكل شخص صوت واحد. لوزن الأصوات بحسب «{ $heading }»، غيّر اسم ذلك العمود إلى «Weight».
registrar-addresses-under-not = لا تُستخدم العناوين التي تحت «{ $heading }». إن كانت عناوين الأعضاء أنفسهم، فغيّر اسم ذلك العمود إلى «Email».
registrar-sheet-name = «{ $name }»
registrar-only-sheet-read-not = قُرئت الورقة «{ $name }» فقط، دون { $later }.
registrar-workbook-hidden-filtered = في المصنف صفوف مخفية أو مصفّاة. وهي تُقرأ كغيرها.
registrar-format-workbook = مصنف Excel، الورقة «{ $name }»
registrar-format-names = قائمة فيها اسم في كل سطر، بترميز { $encoding }
registrar-format-commas = جدول مفصول بفواصل، بترميز { $encoding }
registrar-format-semicolons = جدول مفصول بفواصل منقوطة، بترميز { $encoding }
registrar-format-tabs = جدول مفصول بعلامات جدولة، بترميز { $encoding }
registrar-format-other = جدول تفصل بين خلاياه العلامة { $sign }، بترميز { $encoding }
registrar-more-lines = { $count } غيرها
registrar-lines = { $count ->
    [zero] الأسطر
    [one] السطر
    [two] السطران
    [few] الأسطر
    [many] الأسطر
   *[other] الأسطر
  } { $lines }
registrar-login-took-too = استغرق تسجيل الدخول هذا أطول من المسموح، أو انتهى بالفعل، أو بدأ في متصفح آخر
registrar-too-many-people = يسجّل الدخول الآن عدد كبير جدًا من الأشخاص؛ حاول مجددًا بعد بضع دقائق
registrar-login-provider-cannot-used = يتعذّر استخدام مزوّد تسجيل الدخول: { $reason }
registrar-login-provider-says = يفيد مزوّد تسجيل الدخول: { $reason }
registrar-person-without-name = شخص بلا اسم
registrar-not-admitted-address = سجّلت الدخول باسم { $account }، لكن الانضمام مقصور على { $who }، بعنوان بريد مؤكَّد
registrar-not-admitted-organisation = سجّلت الدخول باسم { $account }، لكن الانضمام مقصور على أشخاص من مؤسسة أخرى
registrar-not-admitted-group = سجّلت الدخول باسم { $account }، لكن الانضمام مقصور على أعضاء { $groups }
registrar-log-in = تسجيل الدخول
registrar-title = المشاركة
registrar-back-start = العودة إلى البداية
registrar-there-no-such-page = لا توجد صفحة كهذه.
registrar-log-another-account = تسجيل الدخول بحساب آخر
registrar-address-gets-no = لن تصل إلى هذا العنوان دعوة أخرى ولا طلب لتأكيده، ما لم تسمح بذلك.
registrar-allow-mail-again = السماح بالرسائل مجددًا
registrar-you-will-get = لن تصلك بعد الآن رسائل عن التصويتات، ولا تحذير إن طلب أحد مفتاحًا باسمك. ويبقى بإمكانك التصويت.
registrar-unsubscribe = إلغاء الاشتراك
registrar-stop-these-mails = هل توقف هذه الرسائل؟
registrar-form-too-large = النموذج أكبر من المسموح، أو لم يصل خلال المهلة
registrar-you-unsubscribed = أُلغي اشتراكك
registrar-get-mail-about = لتصلك رسائل عن التصويتات، <a>أدخل عنوان بريدك</a> من جديد.
registrar-mail-allowed-again = صارت الرسائل مسموحًا بها مجددًا
registrar-invitation-already-been = سبق استخدام الدعوة؛ اطلب دعوة أخرى، أو سجّل الدخول من جديد
registrar-take-part-log = للمشاركة، سجّل الدخول:
registrar-if-you-invitation = إن كانت لديك دعوة فافتح رابطها. ولطلب دعوة من المشغِّل، شغّل هذا على الحاسوب الذي تريد حفظ مفتاحك فيه:
registrar-registrar-no-login = لا تتيح خدمة التسجيل هذه تسجيل الدخول. اطلب من المشغِّل أن يدعوك.
registrar-you-took-part = كنت تشارك بالمعرّف { $id } ثم أُزلت. لا يستطيع دعوتك من جديد إلا المشغِّل.
registrar-you-invited = لديك دعوة يا { $name }.
registrar-you-take-part = أنت تشارك بالفعل بالمعرّف { $id }. يمكنك إضافة مفتاح لجهاز آخر، أو بدل مفتاح مفقود. أبطل المفتاح المفقود في صفحة «مفاتيحك».
registrar-join-browser = الانضمام من هذا المتصفح
registrar-run-within-hour = أو شغّل هذا خلال ساعة على الحاسوب الذي تريد حفظ المفتاح فيه:
registrar-there-no-request = لا يوجد طلب انضمام بهذا المفتاح
registrar-other-people-being = تجري دعوة أشخاص آخرين إلى مجموعتك؛ حاول مجددًا بعد قليل
registrar-mail-not-turned = البريد غير مفعَّل لمجموعتك
registrar-you-can-enter = يمكنك إدخال { $max ->
    [zero] { $max } عنوان
    [one] عنوان واحد
    [two] عنوانين
    [few] { $max } عناوين
    [many] { $max } عنوانًا
   *[other] { $max } عنوان
  } في اليوم على الأكثر؛ حاول مجددًا غدًا
registrar-your-group-sent = أرسلت مجموعتك كل ما يُسمح لها به من رسائل اليوم؛ حاول مجددًا غدًا
registrar-open-link-browser = افتح هذا الرابط في المتصفح الذي انضممت منه
registrar-request-sent-before = سبق إرسال هذا الطلب
registrar-you-sent-too = أرسلت طلبات أكثر من المسموح؛ حاول مجددًا بعد بضع دقائق
registrar-requests-signature-invalid = توقيع الطلب غير صالح
registrar-request-expired-check = انتهت صلاحية الطلب؛ راجع التاريخ والوقت في جهازك
registrar-request-another-cluster = الطلب لمنظومة أخرى
registrar-request-signed-but = وُقّع الطلب للعنوان { $signed }، لكن هذا هو { $url }
registrar-key-signed-revoked = أُبطل المفتاح الذي وقّع هذا
registrar-not-mail-address = هذا ليس عنوان بريد؛ اكتبه مثل layla@example.org، بحروف لاتينية بلا علامات

## report

report-report = تقرير: { $title }
report-report-effect = تقرير عن أثر
report-expected = كان المتوقع:
report-you-cannot-report = لا يمكنك تقديم تقرير عن هذا الآن. لصاحب المقترح أن يقدّم تقريرًا مرة واحدة، حين يصبح القرار نهائيًا.
report-carried-out = هل نُفّذ؟
report-you-can-report = يمكنك تقديم التقرير بعد تنفيذ القرار. إن لم يُنفَّذ بعد، فعُد لاحقًا.
report-it-was-carried-out = تم تنفيذه
report-did-intended-effect = هل حقق الأثر المقصود؟
report-yes = نعم
report-no = لا
report-what-happened = ماذا حدث؟
report-everybody-who-can = يستطيع قراءة هذا كل من يرى القرار، ويظهر أيضًا بجانب المقترحات المشابهة. لا يمكنك تغييره لاحقًا.
report-button = تقديم التقرير

## result

result-signed-two-ballots = وقّع ورقتي اقتراع مختلفتين بالرقم نفسه
result-completely-sure-but = متأكد تمامًا، لكنه لا يكاد يذكر سببًا
result-gives-hardly-any-reason = لا يكاد يذكر سببًا
result-reputation-below-policys-threshold = سمعته دون الحد الذي تضعه اللائحة
result-analyser-finds-ballot-suspicious = تشتبه أداة تحليل في ورقة الاقتراع
result-there-evidence-against-ballot = هناك أدلة ضد ورقة الاقتراع
share-half = النصف
share-two-thirds = الثلثين
share-three-quarters = ثلاثة أرباع
share-four-fifths = أربعة أخماس
share-more-than = أكثر من { $share }
language-percent = { $number }%
result-everybody-who-may = يجب أن يصوّت بالموافقة كل من له حق التصويت
result-approved-approvals-needed = الاعتمادات: { $approved }؛ والمطلوب: { $needed }
result-needed = يلزم الحصول على { $share }
result-present-voted = صوّت بالموافقة { $favour } من الحاضرين البالغ عددهم { $all }؛ { $needed }
result-votes-needed = { $votes ->
    [zero] يلزم { $votes } صوت
    [one] يلزم صوت واحد
    [two] يلزم صوتان
    [few] تلزم { $votes } أصوات
    [many] يلزم { $votes } صوتًا
   *[other] يلزم { $votes } صوت
  }
result-approved-by-arbiter = لم يحسم التصويت الأمر، فقبله المحكِّم.
result-is-needed-share = يلزم الحصول على { $share }
result-nobody-voted-against = لم يصوّت أحد بالموافقة أو المعارضة؛ { $needed }
result-voted-abstentions-left-out = صوّت بالموافقة { $favour } من { $all } (دون احتساب الممتنعين)؛ { $needed }
result-voted = صوّت بالموافقة { $favour } من { $all }؛ { $needed }
result-votes-voting-power = للأصوات الموافقة { $share } من القوة التصويتية (دون احتساب الممتنعين)؛ { $needed }
result-the-votes-for-it-have-of-the = للأصوات الموافقة { $share } من القوة التصويتية؛ { $needed }
result-turnout-even-all = بهذه المشاركة لا تكفي حتى الأصوات كلها
result-turnout-more-than-needed = بهذه المشاركة يلزم الحصول على أكثر من { $share }
result-turnout-needed = بهذه المشاركة يلزم الحصول على { $share }
result-of-voted-voted-electors = صوّت { $voted } من { $electors }.
result-voted-proxy = صوّت { $voted } من { $electors } (منهم { $proxies } بتوكيل).
result-voted-through-delegate = صوّت { $voted } من { $electors } (منهم { $delegated } عبر مفوَّض).
result-quorum-not-reached = لم يكتمل النصاب البالغ { $needed }.
result-quorum-not-reached-because = لم يكتمل النصاب البالغ { $needed }، لأن الممتنعين لا يُحتسبون.
result-meeting-had-quorum = كان نصاب الاجتماع مكتملًا.
result-quorum-reached-only = اكتمل النصاب البالغ { $needed } فقط بفضل احتساب { $abstained ->
    [zero] { $abstained } ممتنع
    [one] ممتنع واحد
    [two] ممتنعَين اثنين
    [few] { $abstained } ممتنعين
    [many] { $abstained } ممتنعًا
   *[other] { $abstained } ممتنع
  }.
result-quorum-reached = اكتمل النصاب البالغ { $needed }.
result-removed-suspended-before = أُزيل أو أُوقف { $departed ->
    [zero] { $departed } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $departed } أعضاء
    [many] { $departed } عضوًا
   *[other] { $departed } عضو
  } من أصل { $electors } قبل التصويت، وهذا لا يخفض النصاب.
result-unable-vote-which = لم يتمكن { $departed ->
    [zero] { $departed } عضو
    [one] عضو واحد
    [two] عضوان
    [few] { $departed } أعضاء
    [many] { $departed } عضوًا
   *[other] { $departed } عضو
  } من أصل { $electors } من التصويت، وهذا لا يخفض النصاب.
result-voting-did-not = لم ينتظر التصويت من صاروا قرّاءً: { $readers }.
result-quorum-stays = يبقى نصابه { $needed } من { $electors }
result-all-must-vote = يجب أن يصوّت الجميع، وعددهم { $electors }، فلم يعد اكتمال نصابه ممكنًا
result-hidden-until-voting-ended = مخفية حتى ينتهي التصويت
result-hidden-good-because = مخفية نهائيًا، لأن التصويت أُلغي
result-hidden-until-result = مخفية حتى تُصدَّق النتيجة ولا تليها جولة أخرى
result-round-earlier-ballots = هذه هي الجولة { $round }، فلا تُحتسب أوراق الاقتراع السابقة ويصوّت الجميع من جديد
result-vote-cancelled-count = أُلغي التصويت، فلا يحسم هذا الفرز شيئًا.
result-too-few-supporters = عدد المؤيدين لا يكفي: { $supporters }، واللازم { $needed }.
result-supporters-outnumbered = رُفض لأن عدد المؤيدين ({ $supporters }) أقل من عدد المعارضين ({ $opponents }).
result-supporters-tied = رُفض لأن عدد المعارضين يساوي عدد المؤيدين ({ $supporters }).
result-target-overruled = يؤيده أكثر من نصف من يحق لهم التصويت، لذا لا يُحتسب صوت العضو المعني.
result-count-lacks-supporters = لم يؤيد الخيارات عدد كافٍ، فلا يحسم هذا الفرز شيئًا.
result-too-few-voted = لم يصوّت عدد كافٍ، فلا يحسم هذا الفرز شيئًا.
result-vote-halted-count = أُوقف التصويت، فلا يحسم هذا الفرز شيئًا.
result-answers = الإجابات { $hidden }.
result-not-decrypted-too = لم يُفكّ التشفير، إذ لم يصوّت عدد كافٍ.
result-ballots-key-somebody = أوراق اقتراع بمفتاح أضافه شخص آخر للمصوّت أثناء التصويت: { $ballots }، حلّ { $replacing } منها محل ورقة سابقة.
result-abstained = ممتنع: { $members }
result-for = موافق: { $members }
result-against = معارض: { $members }
result-for-members-option = لصالح { $option }: { $members }
result-member-members = من أصل { $members ->
    [zero] { $members } عضو
    [one] عضو واحد
    [two] عضوين
    [few] { $members } أعضاء
    [many] { $members } عضوًا
   *[other] { $members } عضو
  }
result-answer-hidden = الإجابة مخفية.
result-propose-run-off = اقتراح جولة إعادة
result-save-count-spreadsheet = حفظ الفرز في جدول بيانات
result-closed = أُغلق في { $at }.
result-why = السبب
result-your-vote = صوتك
result-voted-you = صوّت عنك العضو { $delegate }: { $answer }
result-is-final = هذه النتيجة نهائية.
result-not-final-until = لا تصبح هذه النتيجة نهائية قبل { $until }.
result-not-final-yet = هذه النتيجة ليست نهائية بعد.
result-print-result = طباعة هذه النتيجة

## rules

rules-decided-method = يُتخذ القرار بطريقة { $method }.
rules-one-person-people-approve = يلزم اعتماد من { $needed ->
    [zero] { $needed } شخص
    [one] شخص واحد
    [two] شخصين
    [few] { $needed } أشخاص
    [many] { $needed } شخصًا
   *[other] { $needed } شخص
  }.
rules-each-voter-can = لكل مصوّت أن يختار { $limit } على الأكثر.
rules-if-money-left = إن بقي مال، زيدت كل الحصص حتى لا تتسع الميزانية لشيء آخر.
rules-least-person-people = يجب أن يصوّت { $quorum ->
    [zero] { $quorum } شخص
    [one] شخص واحد
    [two] شخصان
    [few] { $quorum } أشخاص
    [many] { $quorum } شخصًا
   *[other] { $quorum } شخص
  } على الأقل.
rules-most-trusted-members = ويجب أيضًا أن يوافق معظم الأعضاء الموثوق بهم.
rules-if-there-no = إن لم يُتخذ قرار، صوّت الجميع من جديد، في { $rounds ->
    [zero] { $rounds } جولة
    [one] جولة واحدة
    [two] جولتين
    [few] { $rounds } جولات
    [many] { $rounds } جولة
   *[other] { $rounds } جولة
  } على الأكثر.
rules-passes-if-votes-against = يُقبل إذا بلغت نسبة الموافقة، من مجموع الأصوات الموافقة والمعارضة، { $share }.
rules-passes-if-all-votes = يُقبل إذا بلغت نسبة الموافقة، من مجموع الأصوات بما فيها الامتناع، { $share }.
rules-passes-if-present = يُقبل إذا بلغت نسبة الموافقة، من جميع الحاضرين والممثَّلين، { $share }.
rules-who-is-present = يشمل ذلك كل من حضر عند فتح التصويت، وإن امتنع أو لم يصوّت، وكل من صوّت من غيرهم.
rules-lead-needed = ويلزم أيضًا أن تزيد الأصوات الموافقة على المعارضة.
rules-lead-enough = ويكفي أيضًا أن تزيد الأصوات الموافقة على المعارضة.
rules-lead-enough-from-round = ابتداءً من الجولة { $round } يكفي أيضًا أن تزيد الأصوات الموافقة على المعارضة.
rules-power-by-record = يزداد وزن صوت من أصاب مرات أكثر.
rules-quorum-without-abstentions = لا يُحتسب الممتنعون في هذا النصاب.
rules-short-unless-settled = مدة التصويت قصيرة، لذا يلزم أيضًا أن يبلغ عدد المؤيدين { $supporters }، إلا إذا تعذّر أن تغيّر الأصوات الغائبة النتيجة.
rules-short-unless-everybody = مدة التصويت قصيرة، لذا يلزم أيضًا أن يبلغ عدد المؤيدين { $supporters }، إلا إذا صوّت الجميع.
rules-supporters-vote-themselves = لا يُعدّ من المؤيدين إلا من صوّت بنفسه.
rules-opponents-outnumber = إن قلّ عدد المؤيدين عن { $supporters }، رُفض إذا زاد المعارضون على الموافقين.
rules-supporters-need-lead = إن قلّ عدد المؤيدين عن { $supporters }، رُفض ما لم يزد الموافقون على المعارضين.
rules-delegators-left-out = لا تُحتسب بعض التفويضات هنا. إن لم يصوّت بعض أصحابها بأنفسهم، لزم أن يبلغ عدد المؤيدين { $supporters } وأن يزيد على عدد هؤلاء.
rules-target-overruled = إن بلغ عدد من يوافقون بأنفسهم { $supporters }، لم يستطع العضو المعني منعه.
rules-abstainers-outnumber = كل من يختار خيارًا يُعدّ مؤيدًا. وإن قلّ عدد المؤيدين عن { $supporters }، فلا يفوز أي خيار إذا زاد الممتنعون على من اختاروا.
rules-passes-only-if = لا يُقبل إلا إذا وافق عليه كل من له حق التصويت.
rules-surer-you-more = كلما زاد تأكدك زاد وزن صوتك.
rules-you-share-your = توزّع نقاطك على الخيارات. أربعة أمثال النقاط تعطي مِثلَي التأثير. يفوز الخيار الأكثر تأييدًا.
rules-you-spend-credits = تنفق نقاطًا على أحد الجانبين. أربعة أمثال النقاط تعطي مِثلَي التأثير.
rules-option-most-votes-wins = يفوز الخيار الأكثر أصواتًا.
rules-option-most-voters = يفوز الخيار الذي يؤيده أكبر عدد من المصوّتين.
rules-option-wins-more = يفوز الخيار بأكثر من نصف الأصوات. وإلى أن يبلغ أحدها ذلك، يُستبعد أضعف خيار، وتنتقل أصواته إلى الاختيار التالي في كل ورقة اقتراع.
rules-option-most-voters-prefer = يفوز الخيار الذي يفضّله معظم المصوّتين على كل خيار آخر.
rules-every-voter-equal = لكل مصوّت حصة متساوية من الميزانية البالغة { $budget }. يُموَّل الخيار إذا استطاع مؤيدوه دفع تكلفته من حصصهم.
rules-there-one-seat = هناك { $seats ->
    [zero] { $seats } مقعد
    [one] مقعد واحد
    [two] مقعدان
    [few] { $seats } مقاعد
    [many] { $seats } مقعدًا
   *[other] { $seats } مقعد
  }. يُنتخب الخيار حين ينال أصواتًا تكفي لمقعد. وتنتقل الأصوات الزائدة على حاجته، وأصوات أضعف خيار، إلى الاختيار التالي في كل ورقة اقتراع.
rules-options-put-order = تُرتَّب الخيارات بمقارنة كل خيار بكل خيار آخر. يُنتخب أول { $seats } منها.
rules-you-share-your-credits = توزّع نقاطك على الخيارات. أربعة أمثال النقاط تعطي مِثلَي التأثير. تُنتخب الخيارات الأكثر تأييدًا، وعددها { $seats }.
rules-options-most-votes-elected = تُنتخب الخيارات الأكثر أصواتًا، وعددها { $seats }.
share-at-least = ما لا يقل عن { $share }
rules-win-option-needs = يلزم لفوز الخيار أكثر من نصف أوراق الاقتراع، دون احتساب أوراق الممتنعين.
rules-win-option-needs-more = يلزم لفوز الخيار أكثر من نصف جميع الحاضرين والممثَّلين.
rules-if-option-none = إن فاز خيار «لا أحد من هؤلاء»، بقي المقعد شاغرًا.

## safe

safe-label-removes-module = يزيل الوحدة
safe-label-does = ما يفعله
safe-only-nonce = لا شيء سوى استهلاك رقمه التسلسلي (nonce)
safe-nonce-replaces = { $nonce }، بدلًا من طلب سابق
safe-signed-by-owners = { $need } من أصل { $owners ->
    [zero] { $owners } مالك
    [one] مالك واحد
    [two] مالكين
    [few] { $owners } مالكين
    [many] { $owners } مالكًا
   *[other] { $owners } مالك
  }، بحسب ما يذكره صاحب الطلب
safe-label-nonce = الرقم التسلسلي (nonce)
safe-label-signed-by = يوقّعه
safe-label-removes-owner = يزيل المالك
safe-label-adds-owner = يضيف المالك
safe-label-threshold = الحد المطلوب
safe-owners-afterwards = يلزم بعد ذلك توقيع { $threshold ->
    [zero] { $threshold } مالك
    [one] مالك واحد
    [two] مالكَين اثنين
    [few] { $threshold } مالكين
    [many] { $threshold } مالكًا
   *[other] { $threshold } مالك
  }
safe-amount = { $amount } ETH (أو من العملة الأصلية للسلسلة)
safe-label-calls = يستدعيه
safe-label-pays = يدفع
safe-label-pays-to = إلى
safe-second-executes = بصفته محفظة Safe ثانية، لتنفيذ معاملة
safe-label-second-pays = وهي تدفع
safe-label-second-pays-to = وتدفع إلى
safe-second-changes = ببيانات يمكنها تغيير مالكي محفظة Safe الثانية أو وحداتها
safe-label-second-calls = وتستدعيه
safe-label-data = البيانات
safe-lost-at-zero = كل ما يُرسل إلى العنوان الصفري يضيع إلى الأبد
safe-lost-at-contract = العملات الرمزية التي تُرسل إلى عقدها نفسه تضيع عادةً إلى الأبد
safe-token-sends = بصفته عملة رمزية، لإرسال { $number } من أصغر وحداتها إلى { $to }
safe-token-sends-unlimited = بصفته عملة رمزية، لإرسال عدد غير محدود من أصغر وحداتها إلى { $to }
safe-token-allows = بصفته عملة رمزية، للسماح للعنوان { $to } بأخذ { $number } من أصغر وحداتها في أي وقت؛ أو بصفته مجموعة NFT، للسماح له بأخذ رمز NFT ذي الرقم { $number }
safe-token-allows-unlimited = بصفته عملة رمزية، للسماح للعنوان { $to } بأخذ عدد غير محدود من أصغر وحداتها في أي وقت؛ أو بصفته مجموعة NFT، للسماح له بأخذ رمز NFT ذي الرقم الوارد في آخر البيانات
safe-second-approves = بصفته محفظة Safe ثانية، لاعتماد معاملة قد تنقل كل أموالها؛ ولا يعرض الطلب إلا البصمة الرقمية
safe-unknown-data = ببيانات لا يستطيع Aegis تفسيرها، وقد تنقل أي عملة رمزية في محفظة Safe
safe-on-chain = { $address } على السلسلة { $chain }

## script

script-browser = متصفح
script-device-name = { $browser } على { $system }
script-did-not-work = لم ينجح هذا: { $reason }.
script-cannot-copy = لا يسمح هذا المتصفح للصفحات بالنسخ؛ حدّد النص وانسخه بنفسك
script-last-call = النداء الأخير: ينتهي بعد { $seconds ->
    [zero] { $seconds } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $seconds } ثوانٍ
    [many] { $seconds } ثانية
   *[other] { $seconds } ثانية
  }.
script-no-key = ليس في هذا المتصفح مفتاح لك، أو يستخدمه الآن شخص آخر
script-about-quote = بشأن «{ $quote }»
script-names-and-list = اكتب أسماء أو اختر قائمة، ولا تجمع بينهما
script-no-names = اكتب اسمًا، أو اختر قائمة
script-list-too-large = القائمة أكبر من 20 ميغابايت
script-used-code = رمز استرداد، استُخدم في { $name }
script-unnamed-device = جهاز بلا اسم
script-google-app = تطبيق Google
script-another-app = تطبيق آخر
script-no-registrar = خدمة التسجيل لا تستجيب؛ حاول مجددًا بعد قليل
script-open-until = يبقى التصويت مفتوحًا حتى { $time }.

## search

search-search-decisions-reasons = البحث في القرارات والأسباب
search-search = بحث
search-nothing-found-far = لم يُعثر على شيء حتى الآن.
search-nothing-found = لم يُعثر على شيء.
search-member = عضو
search-reason = سبب تصويت { $voter }
search-search-older-ones = البحث في الأقدم
search-download-spreadsheet-program = تنزيل في جدول بيانات

## secret

secret-closed-waits-decrypt = مغلق، وينتظر فك التشفير من { $seats }
secret-closed-waits-new = مغلق، وينتظر مفتاحًا جديدًا ليبدأ من جديد
secret-cluster-restored-from-backup = استُعيدت المنظومة من نسخة احتياطية
secret-appeal-upheld = قُبل طعن
secret-count-left-out = أغفل الفرز أوراق اقتراع، أو كانت مدة التصويت أقصر من اللازم
secret-administrator-restarted-vote = أعاد مسؤول النظام بدء التصويت، أو استبدل اللجنة
secret-vote-repeated = يُعاد التصويت
secret-earlier-ballots-do = { $why }، فلا تُحتسب أوراق الاقتراع السابقة ويصوّت الجميع من جديد
secret-delegation-does-delegations = لا يُحتسب { $count ->
    [zero] { $count } تفويض
    [one] تفويض واحد
    [two] تفويضان
    [few] { $count } تفويضات
    [many] { $count } تفويضًا
   *[other] { $count } تفويض
  }، لأن التصويت سري

## series

series-vote = التصويت رقم { $place } من { $times }
series-vote-place = التصويت رقم { $place }
series-since = منذ { $first }
series-follows-cancelling-ends-series = يليه { $next }، الذي يُنهي إلغاؤه السلسلة
series-no-other-vote-follows = لا يليه تصويت آخر: { $reason }
series-last-one = وهو الأخير
series-cancelling-ends-series = إلغاؤه يُنهي السلسلة
series-no-other-vote-planned = لا تصويت آخر مقرر
series-place-and-next = { $place }؛ { $next }
series-yearly = كل سنة
series-every-minute-every-minutes = كل { $count ->
    [zero] { $count } دقيقة
    [one] دقيقة
    [two] دقيقتين
    [few] { $count } دقائق
    [many] { $count } دقيقة
   *[other] { $count } دقيقة
  }
series-hourly-every-hours = كل { $count ->
    [zero] { $count } ساعة
    [one] ساعة
    [two] ساعتين
    [few] { $count } ساعات
    [many] { $count } ساعة
   *[other] { $count } ساعة
  }
series-daily-every-days = كل { $count ->
    [zero] { $count } يوم
    [one] يوم
    [two] يومين
    [few] { $count } أيام
    [many] { $count } يومًا
   *[other] { $count } يوم
  }
series-weekly-every-weeks = كل { $count ->
    [zero] { $count } أسبوع
    [one] أسبوع
    [two] أسبوعين
    [few] { $count } أسابيع
    [many] { $count } أسبوعًا
   *[other] { $count } أسبوع
  }
series-monthly-every-months = كل { $count ->
    [zero] { $count } شهر
    [one] شهر
    [two] شهرين
    [few] { $count } أشهر
    [many] { $count } شهرًا
   *[other] { $count } شهر
  }
series-time = بتوقيت { $zone }
series-until = حتى { $until }

## setting

setting-against = موافق أو معارض
setting-choose-one-option = اختيار خيار واحد
setting-choose-several-options = اختيار عدة خيارات
setting-rank-options = ترتيب الخيارات
setting-share-credits-between-options = توزيع نقاط على الخيارات
setting-share-budget-between-options = توزيع ميزانية على الخيارات
setting-usual-rule = القاعدة المعتادة
setting-simple-majority = أغلبية بسيطة
setting-least-two-thirds = الثلثان على الأقل
setting-everybody-must-agree = يجب أن يوافق الجميع
setting-surer-votes-count-more = وزن أكبر للأكثر تأكدًا
setting-voters-spend-credits = ينفق المصوّتون نقاطًا
setting-weakest-drops-out-turn = يُستبعد الأضعف تباعًا
setting-winner-beats-each = الفائز يغلب كل منافس
setting-most-votes-win = يفوز الأكثر أصواتًا
setting-most-approvals-win = يفوز الأكثر تأييدًا
setting-each-voter-equal-share = لكل مصوّت حصة متساوية
setting-tie-decides-nothing = التعادل لا يحسم شيئًا
setting-one-listed-first-wins = يفوز الأسبق في القائمة
setting-ordinary = عادي
setting-significant = مهم
setting-critical = مصيري
setting-visible-once = ظاهرة فورًا
setting-hidden-until-voting-ends = مخفية حتى ينتهي التصويت
setting-secret = سرية
setting-more-than-half-votes = أكثر من نصف الأصوات
setting-majority-all-who-present = أغلبية جميع الحاضرين
setting-once = فورًا
setting-time-i-choose = في موعد أختاره
setting-when-i-open = حين أفتحه بنفسي
setting-unit-months = أشهر
setting-unit-weeks = أسابيع
setting-unit-days = أيام
setting-unit-hours = ساعات
setting-unit-minutes = دقائق
setting-until-time-i-choose = حتى موعد أختاره
time-months = { $count ->
    [zero] { $count } شهر
    [one] شهر واحد
    [two] شهرين
    [few] { $count } أشهر
    [many] { $count } شهرًا
   *[other] { $count } شهر
  }
time-weeks = { $count ->
    [zero] { $count } أسبوع
    [one] أسبوع واحد
    [two] أسبوعين
    [few] { $count } أسابيع
    [many] { $count } أسبوعًا
   *[other] { $count } أسبوع
  }
setting-written-draft = كُتب في المسودة
setting-written = من إعداد
setting-amount = المبلغ
setting-who-decides = من يقرر
setting-groups-decide = الفرق التي تقرر
setting-only-people = الأشخاص فقط
setting-everybody = الجميع
setting-everybody-in-space = الجميع في { $space }
setting-voting-opens = يُفتح التصويت
setting-follows-clocks = يتبع توقيت
setting-amendment = تعديل على
setting-meeting-chair = في الاجتماع، يفتحه رئيسه
setting-voting-ends-latest = أقصى موعد لانتهاء التصويت
setting-voting-lasts = يستمر التصويت لمدة
setting-voting-ends = ينتهي التصويت
setting-repeats-after = يتكرر بعد
setting-votes-all = إجمالي التصويتات
setting-votes-stop = تتوقف التصويتات
setting-answers = الإجابات
setting-importance = الأهمية
setting-counting = الفرز
setting-threshold = العتبة
setting-side-needs = يحتاج أحد الجانبين إلى
setting-must-vote-least = الحد الأدنى للمصوّتين
setting-missing-vote-counts-against = يُحتسب الصوت الغائب معارضًا بمقدار
setting-approved-after-passing = يُقبل بعد حيازته الأغلبية المطلوبة لمدة
setting-rounds-most = أقصى عدد للجولات
setting-expected-effect = الأثر المتوقع
setting-report-after = التقرير بعد
setting-if-options-tied = إن تعادلت الخيارات
setting-win-needs = يلزم للفوز
setting-if-none-these-wins = إن فاز «لا أحد من هؤلاء»
setting-seat-stays-empty = يبقى المقعد شاغرًا
setting-seats = المقاعد
setting-choices-most = أقصى عدد للاختيارات
setting-money-left = المال المتبقي
setting-spent-raising-shares = يُنفق بزيادة الحصص

## share

share-tell-others = إبلاغ الآخرين
share-please-vote = يُرجى التصويت في موعد أقصاه { $until }:

## signer

signer-gets-definition = تحصل جهة التوقيع { $signer } على هذا التعريف
signer-ends = تنتهي جهة التوقيع { $signer }
signer-label-warning = تحذير
signer-key-lost = يضيع مفتاحها إلى الأبد، ويضيع معه أي مال لا تصل إليه إلا جهة التوقيع هذه
signer-people-by-approval = { $need } من أصل { $people ->
    [zero] { $people } شخص
    [one] شخص واحد
    [two] شخصين
    [few] { $people } أشخاص
    [many] { $people } شخصًا
   *[other] { $people } شخص
  }، بالاعتماد
signer-people-by-decision = { $need } من أصل { $people ->
    [zero] { $people } شخص
    [one] شخص واحد
    [two] شخصين
    [few] { $people } أشخاص
    [many] { $people } شخصًا
   *[other] { $people } شخص
  }، بقرار { $category }
signer-label-people = الأشخاص
signer-value-removed = لا شيء؛ وكانت القيمة { $was }
signer-label-people-were = الأشخاص سابقًا
signer-value-changed = { $value }؛ وكانت القيمة { $was }
signer-value-added = { $value }؛ ولم تكن القيمة محددة
signer-label-valid-for = مدة الصلاحية
signer-at-most = لا تزيد على { $period }
signer-label-signs = توقّع
signer-label-audience = الجهة المستهدفة
signer-kind-receipts = إيصالات (JWT)
signer-label-forwarding = إعادة التوجيه
signer-forwarding-ports = للمنافذ، إن ورد ذلك في الطلب
signer-kind-ssh = شهادات SSH
signer-label-logins = حسابات الدخول
signer-kind-files = ملفات
signer-label-namespace = نطاق الأسماء
signer-kind-ballots = قرارات أشخاصها، بصفتها أوراق اقتراع في هيئة أعلى
signer-label-parent = المنظومة الأعلى
signer-label-relay = المرحِّل
signer-label-votes = التصويتات
signer-votes-secret = سرية
signer-votes-open = علنية
signer-no-safe-yet = لا توجد بعد
signer-kind-safe = معاملات محفظة Safe
signer-label-needs = تحتاج إلى
signer-label-requests = الطلبات
signer-requests-signed = يجب أن يوقّعها صاحبها
signer-label-group = الفريق
signer-later-members = { $group }؛ ولا يُحتسب أعضاؤه اللاحقون إلا بعد أن يعتمدهم هؤلاء الأشخاص
signer-after-final = لمدة { $period } بعد أن يصبح القرار نهائيًا
signer-signs-receipt = توقّع جهة التوقيع { $signer } إيصالًا (JWT) لهذا الإجراء
signer-label-action = الإجراء
signer-signs-ssh = توقّع جهة التوقيع { $signer } شهادة SSH
signer-label-logs-in-as = الدخول باسم
signer-label-on-servers = على
signer-every-server = كل خادم يثق بجهة التوقيع هذه
signer-label-with-key = بالمفتاح
signer-label-permits = تتيح
signer-permits-forwarding = أي أمر، وطرفية، وإعادة توجيه المنافذ إلى كل مضيف يصل إليه الخادم
signer-permits-no-forwarding = أي أمر وطرفية، دون إعادة توجيه
signer-signs-file = توقّع جهة التوقيع { $signer } الملف ذا البصمة الرقمية التالية
signer-label-file-name = الاسم (غير موقَّع)
signer-signs-transaction = توقّع جهة التوقيع { $signer } معاملة لمحفظة Safe التابعة لها
signer-signs-registration = توقّع جهة التوقيع { $signer } تسجيلها في الهيئة الأعلى
signer-label-as-agent = بصفتها العضو
signer-label-type = النوع
signer-label-weight = الوزن
signer-label-compared-with = مقارنةً مع
signer-present-definition = التعريف الحالي، كما تورده العقدة

## signing

signing-not-accepted = لم يُقبل هذا.
signing-this-was-not-accepted-refusal = لم يُقبل هذا: { $refusal }.
signing-browser-no-key-yours = ليس في هذا المتصفح مفتاح لك.
signing-browser-could-not = تعذّر على هذا المتصفح التوقيع. أعد تحميل الصفحة، أو استخدم متصفحًا آخر.
signing-sending = جارٍ الإرسال …
signing-has-changed = تغيّر هذا والصفحة مفتوحة. <a>راجعه من جديد.</a>
signing-page-does-not = لا تعرض هذه الصفحة ما كنت ستوقّعه، لذا لم يُوقَّع شيء. أعد تحميل الصفحة. إن تكررت هذه الرسالة، فأبلغ من يشغّل { $cluster }.
signing-browser-no-key = ليس في هذا المتصفح مفتاح لك، أو يستخدمه الآن شخص آخر. لم يُوقَّع شيء. راجع صفحة <a>مفاتيحك</a>.
signing-keep-page-open = أبقِ هذه الصفحة مفتوحة: سيجري الإرسال حالما تستجيب إحدى العقد.
signing-you-sign = أنت توقّع باسم <b>{ $person }</b>.
signing-not-you = لست أنت؟
signing-sign-browser-turn = للتوقيع في المتصفح، فعّل JavaScript: مفتاحك لا يغادر المتصفح أبدًا. أو استخدم { $command }، فهو يعمل من دونه.
signing-your-last-answer = لم تُرسل إجابتك الأخيرة: أُعيد تحميل الصفحة قبل وصولها. يُرجى الإجابة من جديد.
signing-your-last-change = تغييرك الأخير
signing-keep-page-open-sent = أبقِ هذه الصفحة مفتوحة: سيجري الإرسال حالما يستجيب أحد الخوادم.
signing-this-was-not-accepted = لم يُقبل هذا:
signing-close = إغلاق

## standing

standing-approved-soon-been = يُقبل حالما يظل حائزًا الأغلبية المطلوبة لمدة { $hold } دون انقطاع.
standing-voting-ends-earlier = ينتهي التصويت مبكرًا إذا ظل المقترح حائزًا الأغلبية المطلوبة لمدة { $hold }.
standing-everybody-who-does = يُحتسب كل من لا يصوّت صوتًا معارضًا
standing-everybody-who-does-not = يُحتسب كل من لا يصوّت نصف صوت معارض
standing-everybody-who-does-not-vote = يُحتسب كل من لا يصوّت بمقدار { $share } من صوت معارض
standing-approved-once-been-passing = يُقبل متى ظل حائزًا الأغلبية المطلوبة لمدة { $hold }.
standing-absent-rounded = يُقرَّب مجموعها إلى الأعلى حتى تسع منازل عشرية.
standing-approved-if-passing = يُقبل إن كان حائزًا الأغلبية المطلوبة عند انتهاء التصويت.
standing-approved-moment-unless = سيُقبل بعد لحظات ما لم يفقد الأغلبية المطلوبة.
standing-approved-unless-stops-passing = سيُقبل { $when } ما لم يفقد الأغلبية المطلوبة.

## step

step-open-voting = فتح التصويت: { $title }
step-cancel = إلغاء: { $title }
step-open-voting-now = هل تفتح التصويت الآن؟
step-cancel-proposal = هل تلغي هذا المقترح؟
step-you-cannot-do = لا يمكنك فعل هذا الآن. هو متاح لصاحب المقترح ومديري المجموعة فقط، وفقط ما دام المقترح مسودة.
step-you-cannot-do-now = لا يمكنك فعل هذا الآن. هو متاح لصاحب المقترح ومديري المجموعة فقط، وفقط قبل انتهاء التصويت.
step-those-who-members = يحق التصويت لمن هم أعضاء الآن، ولا يحق لمن ينضم لاحقًا.
step-you-cannot-undo = لا يمكنك التراجع عن ذلك. يبقى بإمكان الجميع قراءة المقترح.
step-one-vote-votes = سُجّل { $voters ->
    [zero] { $voters } صوت
    [one] صوت واحد
    [two] صوتان
    [few] { $voters } أصوات
    [many] { $voters } صوتًا
   *[other] { $voters } صوت
  }. لا تُحتسب الأصوات لنسخة من المقترح.
step-vote-repeats-next = هذا التصويت متكرر، ويبقى التصويت التالي مقررًا. ألغِه هو أيضًا لإنهاء السلسلة.
step-also-ends-series = هذا يُنهي السلسلة أيضًا: لن يتكرر التصويت بعد الآن.
step-cancel-the-proposal = إلغاء المقترح
step-cancel-propose-copy = إلغاؤه واقتراح نسخة

## tiers

tiers-request-no-amount = ليس في الطلب مبلغ
tiers-amount-over = يتجاوز المبلغ { $limit }
tiers-amount-over-together = يتجاوز المبلغ { $limit } عند جمعه مع ما طلبه صاحب المقترح سابقًا، وقدره { $earlier }
tiers-proposal = هذا المقترح { $category }
tiers-proposal-needs-votes-everybody = هذا المقترح { $category }: يحتاج إلى أصوات الجميع
tiers-proposal-needs = هذا المقترح { $category }: يحتاج إلى { $share }
tiers-must-approve = عدد الاعتمادات اللازمة { $need }
tiers-and = { $first }، و{ $next }
tiers-all-members-decide = { $reason }، لذا يقرر كل الأعضاء وفق القاعدة المعتادة
tiers-reason-and-needs = { $reason }، وعليه: { $needs }

## time

time-over = انتهى
time-in-s = بعد { $seconds ->
    [zero] { $seconds } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $seconds } ثوانٍ
    [many] { $seconds } ثانية
   *[other] { $seconds } ثانية
  }
time-min = بعد { $minutes ->
    [zero] { $minutes } دقيقة
    [one] دقيقة واحدة
    [two] دقيقتين
    [few] { $minutes } دقائق
    [many] { $minutes } دقيقة
   *[other] { $minutes } دقيقة
  }
time-hour-hours = بعد { $hours ->
    [zero] { $hours } ساعة
    [one] ساعة واحدة
    [two] ساعتين
    [few] { $hours } ساعات
    [many] { $hours } ساعة
   *[other] { $hours } ساعة
  }
time-day-days = بعد { $days ->
    [zero] { $days } يوم
    [one] يوم واحد
    [two] يومين
    [few] { $days } أيام
    [many] { $days } يومًا
   *[other] { $days } يوم
  }
time-days = { $count ->
    [zero] { $count } يوم
    [one] يوم واحد
    [two] يومين
    [few] { $count } أيام
    [many] { $count } يومًا
   *[other] { $count } يوم
  }
time-hours = { $count ->
    [zero] { $count } ساعة
    [one] ساعة واحدة
    [two] ساعتين
    [few] { $count } ساعات
    [many] { $count } ساعة
   *[other] { $count } ساعة
  }
time-minutes = { $count ->
    [zero] { $count } دقيقة
    [one] دقيقة واحدة
    [two] دقيقتين
    [few] { $count } دقائق
    [many] { $count } دقيقة
   *[other] { $count } دقيقة
  }
time-seconds = { $count ->
    [zero] { $count } ثانية
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $count } ثوانٍ
    [many] { $count } ثانية
   *[other] { $count } ثانية
  }
time-numeric-day = { $year }/{ $month }/{ $day }
time-numeric = { $day }، { $clock }
time-voting-ends-after = ينتهي التصويت بعد نداء أخير.
time-last-call-voting = النداء الأخير: ينتهي التصويت في { $time } بتوقيت UTC.
time-left = ينتهي الوقت بعد { $larger } و{ $smaller }.
time-time-over = انتهى الوقت.
time-less-than-minute-left = ينتهي الوقت بعد أقل من دقيقة.
time-minute-minutes-left = ينتهي الوقت بعد { $minutes ->
    [zero] { $minutes } دقيقة
    [one] دقيقة واحدة
    [two] دقيقتين
    [few] { $minutes } دقائق
    [many] { $minutes } دقيقة
   *[other] { $minutes } دقيقة
  }.
time-hour-hours-left = ينتهي الوقت بعد { $hours ->
    [zero] { $hours } ساعة
    [one] ساعة واحدة
    [two] ساعتين
    [few] { $hours } ساعات
    [many] { $hours } ساعة
   *[other] { $hours } ساعة
  }.
time-day-days-left = ينتهي الوقت بعد { $days ->
    [zero] { $days } يوم
    [one] يوم واحد
    [two] يومين
    [few] { $days } أيام
    [many] { $days } يومًا
   *[other] { $days } يوم
  }.

## turnout

turnout-enough-voted = صوّت عدد كافٍ.
turnout-quorum-but-supporters = اكتمل النصاب. مدة التصويت قصيرة، لذا قد يسقط إذا بقي عدد المؤيدين دون { $needed }.
turnout-too-few-voted = لم يصوّت عدد كافٍ.
turnout-one-more-more = يلزم { $missing ->
    [zero] { $missing } صوت آخر
    [one] صوت آخر
    [two] صوتان آخران
    [few] { $missing } أصوات أخرى
    [many] { $missing } صوتًا آخر
   *[other] { $missing } صوت آخر
  } لتصح النتيجة.
turnout-voting-ended = انتهى التصويت.
turnout-voting-stays-open = يبقى التصويت مفتوحًا حتى موعد انتهائه، لأن من صوّت عنهم مفوَّضوهم ما زال لهم أن يصوّتوا بأنفسهم.
turnout-voting-stays-open-until = يبقى التصويت مفتوحًا حتى موعد انتهائه، لأن من صوّت عنهم مفوَّضوهم ما زال لهم أن يصوّتوا بأنفسهم: { $awaited }.
turnout-nobody-sees-count = لا يرى أحد الفرز حتى ينتهي التصويت.
turnout-count-far = الفرز حتى الآن
turnout-passing = حائز الأغلبية المطلوبة منذ { $since }.
turnout-not-passing = غير حائز الأغلبية المطلوبة.

## voters

voters-body-reports = هيئة أبلغت بما يلي: { $votes }.
voters-you-also-vote = أنت تصوّت أيضًا عن الأعضاء الذين فوّضوك، إلا من صوّت بنفسه.
voters-you-also-vote-unless = <b>أنت تصوّت أيضًا عن { $names }</b>، إلا من صوّت بنفسه.
voters-you-also-vote-maybe = <b>أنت تصوّت أيضًا عن { $names }، وربما عن آخرين</b>، إلا من صوّت بنفسه.
voters-weight = الوزن { $weight }
voters-sure = نسبة التأكد { $percent }
voters-back-vote = العودة إلى التصويت
voters-answers-vote-not-shown = لا تُعرض الإجابات في هذا التصويت.
voters-there-nobody-show-page = لا أحد لعرضه في هذه الصفحة.
voters-show-next-page = عرض الصفحة التالية
voters-ballots-deleted = حُذفت أوراق الاقتراع
voters-your-group-does = لا تحتفظ مجموعتك بأوراق الاقتراع هنا إلى الأبد. حُذفت هذه الأوراق في { $at }. وهي لدى أحد المالكين في ملف التصدير ذي البصمة الرقمية: { $export }
voters-who-voted-how = كيف صوّت كل عضو
voters-reason-erased = مُحي السبب.
voters-see-all-votes-reasons = عرض كل الأصوات والأسباب
voters-voted-through-delegate = صوّتوا عبر مفوَّض
voters-through = عبر { $delegate }
voters-not-voted-yet = لم يصوّتوا بعد
voters-did-not-vote = لم يصوّتوا
voters-see-who-not-voted = عرض من لم يصوّت

## warning

warning-precedent-failed = أخفق قرار مشابه.
warning-precedent-rolled-back = جرى التراجع عن قرار مشابه.
warning-precedent-rejected = رُفض مقترح مشابه في آخر 30 يومًا.
warning-large-number = فيه رقم أكبر بكثير من أي رقم اعتُمد حتى الآن.
warning-first-request = لم يعتمد هؤلاء الأشخاص أيًا من الطلبات السابقة.
warning-new-program = لم يسبق لأي طلب معتمد أن شغّل هذا البرنامج أو هذه الأداة.
warning-new-machine = لم يسبق أن ورد من هذا الحاسوب طلب معتمد لصاحب هذا الطلب.
warning-new-recipient = لم يرد هذا المستلم في أي شيء اعتُمد حتى الآن.
warning-new-requester = لم يسبق اعتماد أي طلب من صاحب هذا الطلب.
warning-fewer-approvals = يحتاج هذا الطلب إلى اعتمادات أقل مما احتاج إليه طلب سابق.
warning-irreversible = يقول صاحب المقترح إنه لا يمكن التراجع عنه.
warning-chosen-electors = اختار صاحب المقترح من يصوّت.
warning-chosen-method = اختار صاحب المقترح طريقة فرز غير المعتادة.
warning-short-period = وقت الإجابة أقصر من المعتاد.
warning-weaker-policy = يخفض ما يلزم لقبول المقترحات اللاحقة.

## way

way-certified = مصدَّق
way-not-certified-yet = غير مصدَّق بعد
way-no-certificate = بلا شهادة
way-certified-by = صدّقته الخوادم التي تفحص كل فرز: { $signed } من { $seats }.
way-awaited = هذه النتيجة محفوظة، لكنها غير مصدَّقة بعد، وقد تتغير.
way-stored-only = هذه النتيجة محفوظة، ولا تعيد فرزها لجنة.
way-before-committee = هذه النتيجة أقدم من اللجنة، فلن تكون لها شهادة.
way-stored = محفوظة في القيد { $entry } من السجل لدى { $nodes } على الأقل.
way-recounted = أُعيد فرزها من بطاقات الاقتراع الموقَّعة.
way-not-recounted = لم يُعد فرزها عدد كافٍ من المقاعد بعد.
way-signed = وقّعتها { $seats } في الحقبة { $epoch } للجنة.
way-not-signed = غير موقَّعة بعد.
way-silent-seats = المقاعد الصامتة: { $seats }.
way-checked = فُحصت في هذا المتصفح.
way-not-checked = لم تُفحص في هذا المتصفح.
way-checked-on-computer = فُحصت وأُعيد فرزها على هذا الحاسوب.

## words

category-standard = عادي
category-significant = مهم
category-critical = مصيري
category-emergency = طارئ
secret-warning = هذا التصويت سري: أوراق الاقتراع مشفّرة؛ ولم يراجع الإثباتاتِ بعدُ أحد من خارج المشروع.
status-draft = مسودة
status-review = قيد المراجعة
status-voting = قيد التصويت
status-halted = متوقف
status-escalated = مُحال
status-approved = مقبول
status-rejected = مرفوض
status-no-quorum = لم يكتمل النصاب
status-no-consensus = لا توافق
status-expired = انقضت مهلته
status-cancelled = ملغى
status-appealed = مطعون فيه
status-implementation = قيد التنفيذ
status-executed = منفَّذ
status-monitoring = قيد المتابعة
status-closed = مغلق
