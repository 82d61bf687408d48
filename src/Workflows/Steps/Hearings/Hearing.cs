using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// Before a body decides about a person, one of its members hears that person. A person who does not come must have been invited often
/// enough, in time and with proof.
/// </summary>
public sealed record Hearing(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Heard = "heard",
        Written = "written",
        Declined = "declined",
        Absent = "absent";

    public override string Kind => "hearing";

    public override bool IsHeldIn(string? part) => true;

    /// <summary>
    /// The place whose member conducts the hearing. For <see cref="Places.Decider"/> and <see cref="Places.Proposer"/> it is the body that
    /// the competence table names.
    /// </summary>
    public required string Of { get; init; }

    /// <summary>Path to the person who is heard; null: the person whom the case is about.</summary>
    public string? Person { get; init; }

    /// <summary>Rule: how many invitations must be proved before the person counts as absent.</summary>
    public required string Invitations { get; init; }

    /// <summary>Rule: how long before the day an invitation must have arrived.</summary>
    public required string Notice { get; init; }

    internal override ImmutableArray<Field> KindFields => HearingFields.All;

    // each hearing is separate, because another body hears the person again
    public override bool StandsAlone => true;
    public override Text? Act => new("Ghi kết quả nghe trình bày", "Record the hearing");

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Place("of", Of),
            .. Use.Matter("of", Of is Places.Decider or Places.Proposer),
            .. Use.Member("person", Person),
            .. Use.Rule<CountRule>("invitations", Invitations),
            .. Use.Rule<DurationRule>("notice", Notice),
        ];

    internal static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new(
            "invited",
            RecordPath.Number,
            new("Số lần mời có giấy tờ chứng minh", "Invitations with proof of delivery")
        ),
        new("body", RecordPath.Text, new("Tập thể cử người nghe", "Hearing body")),
        new("person", RecordPath.Text, new("Người trình bày", "Person to be heard")),
    ];

    public override ImmutableArray<RecordPath> Paths => ResultPaths;

    /// <summary>
    /// With these outcomes the person was heard, or had the chance. Any other configured outcome postpones the hearing and requires no
    /// fields.
    /// </summary>
    private static bool IsFinal(string outcome) => outcome is Heard or Written or Declined or Absent;

    internal override ImmutableArray<Field> CurrentFields(StepContext context)
    {
        var hearers = StepContext.Try(() => BodyOf(context), out _)
            is { Members: { Length: > 0 and <= MaxListedHearers } members }
            ? members
            : [];
        return
        [
            .. context.Step.Fields.Select(field =>
                (
                    field.Id == HearingFields.HeardBy && !hearers.IsEmpty
                        ? field with
                        {
                            Options = [.. hearers.Select(row => new FieldOption($"{row.Person}", new Text(row.Name)))],
                        }
                        : field
                ) with
                {
                    Required = field.Required || IsRequired(field.Id, context.Chosen?.Id ?? Heard),
                }
            ),
        ];
    }

    /// <summary>With more people than this, the form offers a search by name instead of a list.</summary>
    private const int MaxListedHearers = 60;

    private static bool IsRequired(string field, string outcome) =>
        IsFinal(outcome) && field is HearingFields.HeardOn or HearingFields.HeardBy or HearingFields.MinutesKeptAt
        || outcome is Heard or Written && field is HearingFields.Statement or HearingFields.SignedByPerson;

    /// <summary>A postponed hearing keeps its invitations. If the user is a member of the body, they are prefilled as the hearer.</summary>
    internal override JsonObject Prefill(StepContext context)
    {
        var prefill = new JsonObject();
        if (
            context.Visit(Id) is { } previousVisit
            && !IsFinal(previousVisit.Outcome)
            && Value.GetValue(previousVisit.Data, HearingFields.Invitations) is { IsEmpty: false } invited
        )
            prefill[HearingFields.Invitations] = invited.ToJson();
        if (
            context.By.Person is { } person
            && StepContext.Try(() => BodyOf(context), out _)?.Members.Any(row => row.Person == person) == true
        )
            prefill[HearingFields.HeardBy] = person.Value;
        return prefill;
    }

    /// <summary>In the example the person was invited every week, in time, and came. With this data every outcome passes.</summary>
    internal override JsonObject Example(StepContext context) =>
        StepContext.Try(
            () =>
            {
                var example = new JsonObject
                {
                    [HearingFields.SignedByPerson] = true,
                    [HearingFields.Invitations] = new JsonArray([
                        .. Enumerable
                            .Range(1 - context.Rule(Invitations).Count, context.Rule(Invitations).Count)
                            .Select(week => ExampleInvitation(context, context.On.AddDays(7 * week))),
                    ]),
                };
                if (BodyOf(context).Members is [var first, ..])
                    example[HearingFields.HeardBy] = first.Person?.Value;
                return example;
            },
            out _
        ) ?? [];

    private JsonObject ExampleInvitation(StepContext context, DateOnly day)
    {
        var sent = context.Before(day, Notice).AddDays(-7).ToIso();
        var invitedFor = day.ToIso();
        return new()
        {
            [HearingFields.SentOn] = sent,
            [HearingFields.DeliveryMethod] = "by-hand",
            [HearingFields.ReceivedOn] = sent,
            [HearingFields.ForDate] = invitedFor,
            [HearingFields.ProofKeptAt] = "Mẫu",
            [HearingFields.Answer] = "comes",
        };
    }

    /// <summary>Removes the statement when the person made none, and the hearing itself when it was postponed.</summary>
    internal override JsonElement Fill(StepContext context)
    {
        var isPostponed = context.Chosen is { SuspendsUntil: not null };
        var lacksStatement = isPostponed || context.Chosen is { Id: Declined or Absent };
        if (!lacksStatement || context.Typed.ValueKind != JsonValueKind.Object)
            return context.Typed;
        var typed = JsonObject.Create(context.Typed)!;
        foreach (var field in isPostponed ? HearingFields.HearingFieldIds : HearingFields.StatementFieldIds)
            typed.Remove(field);
        return JsonSerializer.SerializeToElement(typed);
    }

    internal override OfferedSheet Offer(StepContext context) =>
        (StepContext.Try(() => BuildOffer(context), out var error) ?? new()) with
        {
            Trouble = error,
        };

    private OfferedSheet BuildOffer(StepContext context)
    {
        var body = BodyOf(context);
        return new()
        {
            Numbers =
            [
                new("invited", ResultPaths[0].Label, CountMissed(context, context.Typed)),
                new(
                    "needed",
                    new("Số lần mời cần có để ghi vắng mặt", "Invitations needed to record an absence"),
                    context.Rule(Invitations).Count
                ),
            ],
            Rows =
            [
                new("person", ResultPaths[2].Label, [new(NamesOfPeopleToHear(context))]),
                new(
                    "hearers",
                    new($"Người nghe: thành viên của {body.Name.Vi}", $"To be heard by a member of {body.Name.En}"),
                    body.Members
                ),
                new(
                    "invitations",
                    HearingFields.All[0].Label,
                    [
                        .. InvitationsIn(context, context.Typed)
                            .Select(invitation => new OfferedRow($"{invitation.For.Print()}", NoteOf(invitation))),
                    ]
                ),
            ],
        };
    }

    private static Text NoteOf(Invitation invitation) =>
        invitation switch
        {
            { IsExcused: true } => new(
                "xin hoãn có lý do, không tính là vắng mặt",
                "postponement requested with a reason; not counted as an absence"
            ),
            { EarliestHearing: null } => new("chưa có ngày đến tay", "delivery not confirmed"),
            _ when invitation.IsInTimeFor(invitation.For) => new("đến tay đúng hạn", "delivered on time"),
            { EarliestHearing: { } first } => new(
                $"đến tay muộn, nghe sớm nhất ngày {first.Print()}",
                $"delivered late; the earliest hearing date is {first.Print()}"
            ),
        };

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Chosen is not { Id: var outcome })
            return null;
        if (!IsFinal(outcome))
            return new Settled(outcome);
        if (context.Case.Rests?.FirstOrDefault(suspension => suspension.Covers(context.On)) is { } suspension)
            errors.Add(
                HearingFields.HeardOn,
                new(
                    $"Từ ngày {suspension.From.Print()} đến ngày {suspension.To.Print()} hồ sơ chưa xem xét, nên không nghe trình bày ngày {context.On.Print()}.",
                    $"The case was deferred from {suspension.From.Print()} to {suspension.To.Print()}, so a "
                        + $"hearing cannot be held on {context.On.Print()}."
                )
            );
        var body = BodyOf(context);
        if (
            Value.GetValue(data, HearingFields.HeardBy).Whole is { } hearer
            && !body.Members.IsEmpty
            && body.Members.All(row => row.Person?.Value != hearer)
        )
            errors.Add(
                HearingFields.HeardBy,
                new(
                    $"Người nghe phải là thành viên của {body.Name.Vi}.",
                    $"The hearing must be conducted by a member of {body.Name.En}."
                )
            );
        var invited = InvitationsIn(context, data);
        var missed = CountMissed(context, data);
        var needed = context.Rule(Invitations).Count;
        var isTooFew = outcome == Absent && missed < needed;
        if (isTooFew)
            errors.Add(
                HearingFields.Invitations,
                new(
                    $"Mới có {missed}/{needed} lần mời có giấy tờ chứng minh; mời đủ rồi mới ghi vắng mặt.",
                    $"There is proof of delivery for only {missed} of "
                        + $"{Plural.Format(needed, "required invitation")}, so an absence cannot be recorded yet."
                )
            );
        var late = invited.Where(invitation =>
            isTooFew && invitation.For <= context.On && invitation.EarliestHearing > invitation.For
        );
        if (outcome == Heard && !invited.Any(invitation => invitation.IsInTimeFor(context.On)))
            late = invited.TakeLast(1);
        RefuseShortNotice(context, late, errors);
        if (!errors.IsEmpty)
            return null;
        Text? words =
            outcome == Absent
                ? new(
                    $"Đã mời {missed} lần có giấy tờ chứng minh, cần {needed}",
                    $"{Plural.Format(missed, "invitation")} with proof of delivery, {needed} required"
                )
                : null;
        return new Settled(outcome, words)
        {
            Record = Settled.SerializeRecord(
                new
                {
                    invited = missed,
                    body = body.Name.Vi,
                    person = NamesOfPeopleToHear(context),
                }
            ),
        };
    }

    private void RefuseShortNotice(StepContext context, IEnumerable<Invitation> late, Errors errors)
    {
        var notice = context.Rule(Notice).Short!;
        foreach (var invitation in late)
            errors.Add(
                $"{HearingFields.Invitations}[{invitation.Row}].{HearingFields.ReceivedOn}",
                new(
                    $"Giấy mời phải đến tay trước ngày nghe ít nhất {notice.Vi}.",
                    $"The invitation must arrive at least {notice.En} before the hearing."
                )
            );
    }

    /// <summary>An invitation as it was typed.</summary>
    /// <param name="Row">its number in the form, from 0</param>
    /// <param name="EarliestHearing">the first day for which this invitation is valid; null: it is not known to have arrived</param>
    private sealed record Invitation(int Row, DateOnly For, DateOnly? EarliestHearing, bool IsExcused)
    {
        public bool IsInTimeFor(DateOnly day) => EarliestHearing <= day;
    }

    private ImmutableArray<Invitation> InvitationsIn(StepContext context, JsonElement data) =>
        [
            .. from entry in Value.GetValue(data, HearingFields.Invitations).Items.OfType<ObjectValue>().Index()
            let row = entry.Item.Json
            let day = Value.GetValue(row, HearingFields.ForDate).Day
            where day is not null
            select new Invitation(
                entry.Index,
                day.Value,
                Value.GetValue(row, HearingFields.ReceivedOn).Day is { } received
                    ? context.After(received, Notice)
                    : null,
                Value.GetValue(row, HearingFields.Answer).Print() == HearingFields.AsksDelay
                    && !Value.GetValue(row, HearingFields.Reason).IsEmpty
            ),
        ];

    /// <summary>
    /// Counts the dates, up to the event date, for which the person was invited in time and with proof, and gave no reason to postpone.
    /// Two letters for one date count once.
    /// </summary>
    private int CountMissed(StepContext context, JsonElement data) =>
        InvitationsIn(context, data)
            .Where(invitation =>
                invitation.For <= context.On && invitation.IsInTimeFor(invitation.For) && !invitation.IsExcused
            )
            .DistinctBy(invitation => invitation.For)
            .Count();

    private sealed record Body(Text Name, ImmutableArray<OfferedRow> Members);

    /// <summary>
    /// Returns who may conduct the hearing: the members of the deciding body, or of the whole committee if a place is
    /// named. In a cell, they are the members of the cell. The person who is heard is never included.
    /// </summary>
    private Body BodyOf(StepContext context)
    {
        var directory = context.Facts.Organisations;
        var (at, body) = Of is Places.Decider or Places.Proposer
            ? context.Seat(new VotingBody(Of, null))
            : new Seat(context.Place(Of) ?? context.Case.Organisation, "");
        var name = directory.LabelOf(at);
        var heard = PeopleToHear(context);
        if (OrganisationTypes.IsCell(directory.TypeAt(at, context.On)) && body is "" or Bodies.CellMeeting)
            return new(
                name,
                [
                    .. context
                        .Facts.Roll(at, context.On)
                        .Where(member => !heard.Contains(member.Person))
                        .Select(member => new OfferedRow(member.Name, null, member.Person)),
                ]
            );
        var members = (body.Length == 0 ? directory.Bodies.All : [body])
            .SelectMany(bodyId => directory.Body(at, bodyId, context.On))
            .DistinctBy(seat => seat.Person)
            .Where(seat => !heard.Contains(seat.Person));
        return new(
            body.Length == 0
                ? name
                : new(
                    $"{directory.Bodies.NameOf(body).ToLowerInvariant()} {name.Vi}",
                    $"the {directory.Bodies.LabelOf(body).En.ToLowerInvariant()} of {name.En}"
                ),
            [.. members.Select(seat => new OfferedRow(seat.Name, null, seat.Person))]
        );
    }

    private ImmutableArray<PersonId> PeopleToHear(StepContext context)
    {
        if (Person is not { } path)
            return context.Concerned is { } concerned ? [concerned] : [];
        var ids = context.StoredValues.GetValue(path).Items.Select(item => item.Whole).OfType<int>();
        return [.. ids.Select(id => new PersonId(id))];
    }

    private string NamesOfPeopleToHear(StepContext context) =>
        PeopleToHear(context)
            .Select(person =>
                person == context.Concerned
                    ? context.Case.Subject.Name
                    : context.Facts.Member(person, context.Today)?.Name
            )
            .OfType<string>()
            .ToArray()
            is { Length: > 0 } names
            ? string.Join(", ", names)
            : context.Case.Subject.Name;
}

internal static class HearingKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Hearing",
        new("Nghe trình bày", "Hearing"),
        new(
            "Đại diện tập thể sẽ quyết định nghe người được xem xét trình bày; ghi từng lần mời và giấy tờ chứng minh.",
            "A member of the deciding body hears the person concerned. Each invitation is recorded with "
                + "proof of delivery."
        ),
        Read
    )
    {
        Icon = "ear",
        IsHuman = true,
        DrawsOutcomes = true,
        Paths = [new(HearingFields.HeardOn, RecordPath.Date, HearingFields.All[1].Label), .. Hearing.ResultPaths],
        Outcomes =
        [
            new(Hearing.Heard, new("Đã nghe trình bày", "Heard")),
            new(Hearing.Written, new("Trình bày bằng văn bản", "Written statement")),
            new(Hearing.Declined, new("Từ chối trình bày", "Declined")),
            new(Hearing.Absent, new("Vắng mặt, đã mời đủ lần", "Absent after all invitations")),
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Text(
                "Of",
                InputEditor.Place,
                "Người nghe thuộc",
                "Hearing body",
                "Cấp quyết định: tập thể sẽ quyết định theo bảng thẩm quyền",
                "The deciding body is taken from the competence table"
            ),
            StepInput.Text(
                "Person",
                InputEditor.Path,
                "Người trình bày",
                "Person to be heard",
                "Để trống: người hoặc tổ chức được xét",
                "Default: the subject of the case"
            ),
            StepInput.Text(
                "Invitations",
                InputEditor.Rule,
                "Số lần mời",
                "Invitations",
                "Mã quy định; đủ số này mới ghi vắng mặt",
                "A rule id: the number required before an absence can be recorded"
            ),
            StepInput.Text(
                "Notice",
                InputEditor.Rule,
                "Báo trước ít nhất",
                "Notice period",
                "Mã quy định; giấy mời phải đến tay trước ngày nghe chừng ấy",
                "A rule id: how long before the hearing an invitation must arrive"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static Hearing Read(Source activity, string id, Text label)
    {
        var step = StepReader.ReadHumanStep(
            activity,
            new Hearing(id, label)
            {
                Of = activity["of"].Input.RequiredText("of"),
                Person = activity["person"].Input.Text,
                Invitations = activity["invitations"].Input.RequiredText("invitations"),
                Notice = activity["notice"].Input.RequiredText("notice"),
                EventDate = HearingFields.HeardOn,
            },
            Kind
        );
        // drop the field for the person's own proposal when the workflow gives it no options
        return step with
        {
            Fields =
            [
                .. step.Fields.Where(field =>
                    field is not { Id: HearingFields.OwnProposal, Options.IsEmpty: true, OptionsFrom: null }
                ),
            ],
        };
    }
}
