using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>The form of a meeting: its initial values, and the roll and counts that are read from it.</summary>
internal static class MeetingForm
{
    /// <summary>
    /// Returns the invitation's initial values: the planned date, and the rest from an earlier invitation. Time and place default to those
    /// of the last meeting.
    /// </summary>
    public static JsonObject InvitationPrefill(Meeting meeting, StepContext context)
    {
        var earlierInvitation = EarlierInvitation(meeting, context);
        var prefill = new JsonObject();
        foreach (var field in MeetingFields.ConveningFields.Where(field => field.Id != MeetingFields.PlannedOn))
            if (Value.GetValue(earlierInvitation, field.Id) is { IsEmpty: false } value)
                prefill[field.Id] = value.ToJson();
            else if (
                field.Id is MeetingFields.Time or MeetingFields.Place or MeetingFields.InvitedElsewhere
                && context.Values.GetValue($"previous.{meeting.Id}.{field.Id}") is { IsEmpty: false } usual
            )
                prefill[field.Id] = usual.ToJson();
        if (meeting.PlannedDate(context) is { } day && (day >= context.Today || context.By.Person is null))
            prefill[MeetingFields.PlannedOn] = Value.Of(day).ToJson();
        return prefill;
    }

    /// <summary>Returns an example invitation. If the planned date has passed, it uses the last day of the period.</summary>
    public static JsonObject InvitationExample(Meeting meeting, StepContext context)
    {
        var prefill = InvitationPrefill(meeting, context);
        if (!prefill.ContainsKey(MeetingFields.PlannedOn) && LastDay(context) is var last && last >= context.Today)
            prefill[MeetingFields.PlannedOn] = Value.Of(last).ToJson();
        return prefill;
    }

    /// <summary>Returns the latest possible day of the meeting: the end of the period for a planned case, or else today.</summary>
    private static DateOnly LastDay(StepContext context) =>
        context.Case.Occasion is { Planned: not null, Period.End: var end } ? end : context.Today;

    /// <summary>Returns the form of the last voided invitation, or else of the step's last completion.</summary>
    internal static JsonElement EarlierInvitation(Meeting meeting, StepContext context) =>
        context.Voided.LastOrDefault(part => part.Part == Meeting.Convene)?.Data
        ?? context.Visit(meeting.Id)?.Data
        ?? CaseJson.Empty;

    /// <summary>
    /// Returns the initial values of the result: the day and place of the invitation or of the last meeting, and the whole roll with the
    /// states that are already known. Nobody is marked present in advance.
    /// </summary>
    public static JsonObject ResultPrefill(Meeting meeting, StepContext context)
    {
        var latest = LastDay(context) is var last && last < context.Today ? last : context.Today;
        var day = meeting.PlannedDate(context) is { } planned && planned <= latest ? planned : latest;
        var members = Members(meeting, context with { On = day });
        var prefill = new JsonObject
        {
            [MeetingFields.MeetingDate] = Value.Of(day).ToJson(),
            [MeetingFields.Roll] = new JsonArray([
                .. members.Select(member => Row(member, KnownState(member, day, context))),
            ]),
        };
        if (FromPreviousCase(MeetingFields.Place) is { IsEmpty: false } usualPlace)
            prefill[MeetingFields.Place] = usualPlace.ToJson();
        if (context.Finished.LastOrDefault(part => part.Part == Meeting.Convene) is { } invited)
        {
            if (Value.GetValue(invited.Data, MeetingFields.Place) is { IsEmpty: false } place)
                prefill[MeetingFields.Place] = place.ToJson();
            // the announced items count as discussed, unless the user unticks them
            var announced = Value
                .GetValue(invited.Data, MeetingFields.Agenda)
                .Print()
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            if (announced.Length > 0)
                prefill[MeetingFields.Lines] = new JsonArray([
                    .. announced.Select(item => new JsonObject
                    {
                        [MeetingFields.Item] = item,
                        [MeetingFields.Done] = true,
                    }),
                ]);
        }
        if (!meeting.Motions.IsEmpty)
            prefill[MeetingFields.Motions] = MotionRows(meeting, context);
        var leaders = LeadersOf(meeting, context, day, members);
        if (!leaders.IsEmpty)
            prefill[MeetingFields.Chair] = leaders[0].Value;
        // Keep the last minutes taker. In a cell without one, take the second leader, or else another member.
        if (
            FromPreviousCase(MeetingFields.MinutesTaker).Whole is { } minutesTaker
            && minutesTaker != leaders.FirstOrDefault().Value
            && (!meeting.IsOfCell || members.Any(member => member.Person.Value == minutesTaker))
        )
            prefill[MeetingFields.MinutesTaker] = minutesTaker;
        else if (meeting.IsOfCell && !leaders.IsEmpty)
            prefill[MeetingFields.MinutesTaker] = DefaultMinutesTaker(leaders, members, day, context).Value;
        if (FromPreviousCase(MeetingFields.MinutesKeptAt) is { IsEmpty: false } keptAt)
            prefill[MeetingFields.MinutesKeptAt] = keptAt.ToJson();
        // a class keeps the people and places of its last session
        if (meeting.Rows is not null && context.Visit(meeting.Id)?.Data is { } earlier)
            foreach (
                var field in (string[])
                    [MeetingFields.Chair, MeetingFields.MinutesTaker, MeetingFields.Place, MeetingFields.MinutesKeptAt]
            )
                if (Value.GetValue(earlier, field) is { IsEmpty: false } value)
                    prefill[field] = value.ToJson();
        return prefill;

        Value FromPreviousCase(string field) => context.Values.GetValue($"previous.{meeting.Id}.{field}");
    }

    /// <summary>Returns the leader of the body, then the deputies. It includes only those who belong to the body and are not away.</summary>
    private static ImmutableArray<PersonId> LeadersOf(
        Meeting meeting,
        StepContext context,
        DateOnly day,
        ImmutableArray<RollMember> among
    )
    {
        if (meeting.Seat(context) is not { } seat)
            return [];
        var members = among.Select(member => member.Person).ToHashSet();
        string[] roles = meeting.Body.IsCell
            ? [Roles.CellSecretary, Roles.CellDeputy]
            : [Roles.CommitteeSecretary, Roles.StandingDeputySecretary];
        return
        [
            .. roles
                .SelectMany(role => context.Facts.Organisations.Holders(role, seat.Organisation, day))
                .Select(holder => holder.Person)
                .Distinct()
                .Where(person => members.Contains(person) && person != context.Concerned),
        ];
    }

    /// <summary>Returns the deputy, or else the first full member who is expected. Only a leader who is alone gets both duties.</summary>
    private static PersonId DefaultMinutesTaker(
        ImmutableArray<PersonId> leaders,
        ImmutableArray<RollMember> members,
        DateOnly day,
        StepContext context
    )
    {
        var expected = members
            .Where(member => member is { State: MemberStates.Official, TemporaryHere: false })
            .Where(member => KnownState(member, day, context) is null && member.Person != context.Concerned)
            .Select(member => member.Person);
        return leaders.Concat(expected).FirstOrDefault(person => person != leaders[0], leaders[0]);
    }

    /// <summary>Copies the roll of the same meeting from another case. Members who are not listed there were present.</summary>
    public static void CopyAttendance(JsonObject prefill, JsonElement absentees)
    {
        if (prefill[MeetingFields.Roll] is not JsonArray roll)
            return;
        var states = absentees
            .EnumerateArray()
            .DistinctBy(row => Value.GetValue(row, MeetingFields.Member).Whole)
            .ToDictionary(row => Value.GetValue(row, MeetingFields.Member).Whole ?? 0);
        prefill[MeetingFields.Roll] = new JsonArray([
            .. roll.OfType<JsonObject>()
                .Select(row =>
                    Value.GetValue(JsonSerializer.SerializeToElement(row), MeetingFields.Member).Whole is { } member
                    && states.TryGetValue(member, out var absence)
                        ? JsonNode.Parse(absence.GetRawText())
                        : new JsonObject
                        {
                            [MeetingFields.Member] = row[MeetingFields.Member]?.DeepClone(),
                            [MeetingFields.State] = RollStates.Present,
                        }
                ),
        ]);
    }

    public static JsonObject ResultExample(Meeting meeting, StepContext context) =>
        new()
        {
            [MeetingFields.Roll] = new JsonArray([
                .. Members(meeting, context)
                    .Select(member => Row(member, RollStates.KnownOf(member) ?? RollStates.Present)),
            ]),
            [MeetingFields.Motions] = meeting.Motions.IsEmpty ? null : MotionRows(meeting, context),
            [MeetingFields.AllInFavour] = meeting.Motions.IsEmpty ? null : true,
            [MeetingFields.Lines] = null,
            [MeetingFields.OwnMotions] = null,
            [GradedFields.StandIn] = null,
            [SittingFields.RollChanges] = null,
            [MeetingFields.SecondPerson] = meeting.Confirmed
                ? Members(meeting, context)
                    .Where(member => member.Person != context.By.Person && RollStates.KnownOf(member) is null)
                    .Select(member => (JsonNode?)member.Person.Value)
                    .FirstOrDefault()
                : null,
        };

    /// <summary>
    /// Gives a cell's example the chair and minute-taker that its form is prefilled with. Otherwise the first member
    /// would get both duties.
    /// </summary>
    public static void AssignExampleDuties(JsonObject example, Meeting meeting, StepContext context)
    {
        var members = Members(meeting, context);
        if (!meeting.IsOfCell || LeadersOf(meeting, context, context.On, members) is not [var chair, ..] leaders)
            return;
        example[MeetingFields.Chair] = chair.Value;
        example[MeetingFields.MinutesTaker] = DefaultMinutesTaker(leaders, members, context.On, context).Value;
    }

    /// <summary>
    /// Fills in missing roll states from the register, or from the state given for everybody else. If no motions are given, all motions
    /// were put.
    /// </summary>
    public static JsonElement WithDefaults(Meeting meeting, StepContext context)
    {
        if (context.Typed.ValueKind != JsonValueKind.Object)
            return context.Typed;
        var typed = JsonObject.Create(context.Typed)!;
        var rest = Value.TextAt(context.Typed, MeetingFields.Rest);
        if (typed[MeetingFields.Roll] is JsonArray || rest is not null)
        {
            var typedRows = Rows(context.Typed, MeetingFields.Roll, MeetingFields.Member)
                .ToLookup(row => row.Key, row => row.Row);
            var roll = new JsonArray([
                .. typedRows.SelectMany(rows => rows).Select(row => JsonNode.Parse(row.GetRawText())),
            ]);
            foreach (var row in roll.OfType<JsonObject>())
                row[MeetingFields.State] ??= rest;
            foreach (
                var member in Members(meeting, context).Where(member => !typedRows.Contains(member.Person.ToString()))
            )
                if ((RollStates.KnownOf(member) ?? rest) is { } state)
                    roll.Add((JsonNode)Row(member, state));
            if (meeting.TakesVotes)
                MarkLatecomersPresent(roll, context.Typed);
            typed[MeetingFields.Roll] = roll;
            typed.Remove(MeetingFields.Rest);
        }
        if (!meeting.Motions.IsEmpty && typed[MeetingFields.Motions] is null)
            typed[MeetingFields.Motions] = MotionRows(meeting, context);
        return JsonSerializer.SerializeToElement(typed);
    }

    /// <summary>Whoever came late has attended, and gets no record of absence.</summary>
    private static void MarkLatecomersPresent(JsonArray roll, JsonElement form)
    {
        var late = new SittingRoll(form).Latecomers.Select(member => member.ToString()).ToHashSet();
        foreach (var row in roll.OfType<JsonObject>().Where(row => late.Contains($"{row[MeetingFields.Member]}")))
        {
            row[MeetingFields.State] = RollStates.Present;
            row.Remove(MeetingFields.Reason);
        }
    }

    /// <summary>Returns the members of the body on the meeting's day, sorted by name. For a cell this includes temporary members.</summary>
    public static ImmutableArray<RollMember> Members(Meeting meeting, StepContext context)
    {
        var found = meeting.Rows is { } rows
            ? context
                .Values.GetValue($"{rows}.{MeetingFields.Member}")
                .Items.Select(item => item.Number)
                .OfType<decimal>()
                .Distinct()
                .Select(id => context.Facts.Member(new((int)id), context.On))
                .OfType<MemberRecord>()
                .Select(RollMember.From)
            : context.Members(meeting.Body);
        return [.. found.OrderBy(member => NameOrder.GetKey(member.Name), StringComparer.Ordinal)];
    }

    /// <summary>Reads the typed roll, checks it against the register of that day, and adds its errors.</summary>
    public static MeetingRoll ReadRoll(Meeting meeting, StepContext context, JsonElement data, Errors errors)
    {
        var members = Members(meeting, context).ToDictionary(member => member.Person.ToString());
        var states = new Dictionary<string, string>();
        var hasErrors = false;
        foreach (var (key, row, number) in Rows(data, MeetingFields.Roll, MeetingFields.Member))
        {
            var path = $"{MeetingFields.Roll}[{number}]";
            if (!members.TryGetValue(key, out var member))
            {
                var name = context.Facts.Member(new(int.Parse(key, CultureInfo.InvariantCulture)), context.Today)?.Name
                    ?? key;
                var place = context.Seat(meeting.Body).Organisation;
                Refuse(
                    path,
                    meeting.Rows is not null
                        ? new($"Đồng chí {name} không có trong danh sách.", $"{name} is not on the list.")
                        : new(
                            $"Đồng chí {name} không thuộc {context.Facts.Organisations.NameOf(place)} vào ngày họp.",
                            $"{name} was not a member of {context.Facts.Organisations.LabelOf(place).En} on that date."
                        )
                );
                continue;
            }
            var typedState = Value.GetValue(row, MeetingFields.State);
            var state = typedState.IsEmpty ? RollStates.KnownOf(member) : typedState.Print();
            if (state is null)
                continue;
            if (Contradicts(member, state))
                Refuse(
                    $"{path}.{MeetingFields.State}",
                    new(
                        $"Theo danh sách đảng viên, đồng chí {member.Name} không ghi được “{RollStates.Describe(state).Vi}”.",
                        $"According to the register, {member.Name} cannot be marked “{RollStates.Describe(state).En}”."
                    )
                );
            if (state == RollStates.Excused && Value.GetValue(row, MeetingFields.Reason).IsEmpty)
                Refuse(
                    $"{path}.{MeetingFields.Reason}",
                    new(
                        $"Đồng chí ghi lý do vắng của {member.Name}; không có lý do thì ghi “vắng không lý do”.",
                        $"Enter a reason for {member.Name}’s absence, or mark it as unexcused."
                    )
                );
            states[key] = state;
        }
        var missing = members
            .Values.Where(member => !states.ContainsKey(member.Person.ToString()))
            .Select(member => member.Name)
            .ToArray();
        if (missing.Length > 0 && !hasErrors)
            errors.Add(MeetingFields.Roll, MissingAttendanceError(missing));
        return new MeetingRoll([
            .. members
                .Where(member => states.ContainsKey(member.Key))
                .Select(member => new RollRow(member.Value, states[member.Key])),
        ]).WithMissedCounts(MissedBefore(meeting, context));

        void Refuse(string path, Text sentence)
        {
            errors.Add(path, sentence);
            hasErrors = true;
        }
    }

    /// <summary>Returns the members who count for a threshold, by the base that its rule names.</summary>
    /// <param name="summoned">the base of the quorum; null when that base itself is being computed</param>
    public static VoteBase Base(
        Meeting meeting,
        StepContext context,
        string? baseRuleId,
        MeetingRoll roll,
        VoteBase? summoned = null
    )
    {
        if (baseRuleId == WhoCounts.Present && summoned is not null)
            return summoned.WhoCame(roll.Attendance);
        if (meeting.IsOfCommittee)
            return context.Base(
                meeting.Body,
                roll.Attendance,
                baseRuleId ?? WhoCounts.MembersOfBody,
                listsEverybody: false
            );
        var whoCounts = baseRuleId is null or WhoCounts.MembersOfBody or WhoCounts.Present
            ? WhoCounts.Everybody
            : WhoCounts.By(context.Rule(baseRuleId));
        var members = roll.Rows.Select(row => row.Member);
        var attendance = roll.Attendance with
        {
            IsOfDelegates = meeting.IsOfDelegates(context),
            CameEarlier = ResumedMeeting.CameSoFar(meeting, context),
        };
        return VoteBase.ForCell(whoCounts, members, context.On, attendance, context.Concerned);
    }

    /// <summary>Returns the smallest base that may meet.</summary>
    public static int Minimum(Meeting meeting, StepContext context) =>
        meeting.Minimum is { } rule ? context.Rule(rule).Count : 0;

    /// <summary>Whether the meeting may decide: enough of those who count came, and from enough of the organisations below.</summary>
    public static MeetingCount Count(
        Meeting meeting,
        StepContext context,
        VoteBase summoned,
        MeetingRoll roll,
        Threshold? quorum
    )
    {
        var count = MeetingCounting.Count(summoned, roll.Attendance, quorum, Minimum(meeting, context));
        if (meeting.Represented is not { } representedRuleId || !count.IsValid)
            return count;
        var tree = context.Facts.Organisations;
        var below = tree.ChildrenAt(meeting.Seat(context)?.Organisation ?? context.Case.Organisation, context.On)
            .ToArray();
        var cells = roll
            .Attendance.Came.Select(person => context.Facts.Member(person, context.On)?.Cell)
            .OfType<OrganisationId>()
            .Distinct()
            .ToArray();
        return MeetingCounting.CheckRepresentation(
            count,
            below.Count(organisation => cells.Any(cell => tree.IsWithin(cell, organisation, context.On))),
            below.Length,
            context.Rule(representedRuleId).Threshold.Threshold
        );
    }

    /// <summary>
    /// Says what the form must still state about a motion; null: nothing. Stored forms may leave the votes in favour to be computed, so
    /// what was accepted once is not asked again when it is confirmed, or when another field is corrected.
    /// </summary>
    public static (string Path, Text Sentence)? MissingVotes(StepContext context, Motion motion, JsonElement data)
    {
        var wasAccepted =
            context.Item?.Pending is not null
            || context.Recorded is { } recorded
                && !FormFields
                    .FindDifferingIds(recorded, data)
                    .Any(field =>
                        field is MeetingFields.Motions or MeetingFields.AllInFavour or SittingFields.RollChanges
                    );
        var isCountImplied = context.Step is Meeting { IsSitting: true } || !new SittingRoll(data).HasChanges;
        return wasAccepted ? null : motion.MissingIn(data, isCountImplied);
    }

    /// <summary>Returns the counts of a motion; null: it was not put.</summary>
    public static MotionCount? CountMotion(
        Meeting meeting,
        StepContext context,
        Motion motion,
        JsonElement data,
        MeetingRoll roll,
        VoteBase summoned
    )
    {
        var typed = motion.RowIn(data);
        if (typed is null && !(motion.Required && motion.IsPut(context)))
            return null;
        var threshold = context.Rule(motion.Threshold).Threshold;
        // the form does not say when a motion was put, so use the first attendance with which its votes add up
        var counts = (meeting.TakesVotes ? new SittingRoll(data).Stages(roll) : [roll]).Select(CountWith).ToArray();
        return counts.FirstOrDefault(count => count.AddsUp, counts[0]);

        MotionCount CountWith(MeetingRoll inRoom) =>
            MeetingCounting.CountMotion(
                Base(meeting, context, threshold.Base, inRoom, summoned),
                inRoom.Attendance,
                threshold.Threshold,
                Number(MeetingFields.For),
                Number(MeetingFields.Against),
                Number(MeetingFields.NoOpinion)
            );

        int? Number(string field) =>
            typed is { } row && Value.GetValue(row, field).Number is { } number ? (int)number : null;
    }

    /// <summary>Returns the rows of a repeat that have a key, each with its index.</summary>
    private static IEnumerable<(string Key, JsonElement Row, int Number)> Rows(
        JsonElement data,
        string repeat,
        string key
    ) =>
        data.ItemsOf(repeat)
            .Select((row, number) => (Key: KeyOf(Value.GetValue(row, key)), row, number))
            .Where(row => row.Key.Length > 0);

    // Print() would put thousands separators into a number
    private static string KeyOf(Value value) =>
        value.Number is { } id ? ((int)id).ToString(CultureInfo.InvariantCulture) : value.Print();

    /// <summary>
    /// Checks whether a state contradicts the register. A suspended member cannot attend. Only the register says who is exempt, elsewhere
    /// or suspended.
    /// </summary>
    private static bool Contradicts(RollMember member, string state) =>
        RollStates.KnownOf(member) == RollStates.Suspended
            ? state != RollStates.Suspended
            : state is RollStates.Exempt or RollStates.Elsewhere or RollStates.Suspended
                && state != RollStates.KnownOf(member);

    private static Text MissingAttendanceError(string[] names)
    {
        const int MaxNames = 4;
        var listed = string.Join(", ", names.Take(MaxNames));
        var more = names.Length - MaxNames;
        return new(
            $"Chưa điểm danh: {listed}{(more > 0 ? $" và {more} đồng chí khác" : "")}.",
            $"Attendance not yet recorded for {listed}{(more > 0 ? $" and {more} more" : "")}."
        );
    }

    /// <summary>
    /// Returns how many meetings in a row each member had missed, from this case's last meeting or else from the previous case.
    /// </summary>
    private static Dictionary<PersonId, int> MissedBefore(Meeting meeting, StepContext context)
    {
        var record = context.Visit(meeting.Id)?.Record is { } here
            ? Value.GetValue(here, MeetingRecord.Missed)
            : context.Values.GetValue($"previous.{meeting.Id}.{MeetingRecord.Missed}");
        return record is ObjectValue missed
            ? missed
                .Json.EnumerateObject()
                .ToDictionary(
                    property => new PersonId(int.Parse(property.Name, CultureInfo.InvariantCulture)),
                    property => property.Value.GetInt32()
                )
            : [];
    }

    /// <summary>Returns the state that is known before the meeting, from the register or from an absence that the member announced.</summary>
    private static string? KnownState(RollMember member, DateOnly day, StepContext context) =>
        RollStates.KnownOf(member)
        ?? (context.Facts.Organisations.IsAbsent(member.Person, day) ? RollStates.Excused : null);

    private static JsonObject Row(RollMember member, string? state)
    {
        var row = new JsonObject { [MeetingFields.Member] = member.Person.Value };
        if (state is not null)
            row[MeetingFields.State] = state;
        return row;
    }

    private static JsonArray MotionRows(Meeting meeting, StepContext context) =>
        new([
            .. meeting
                .Motions.Where(motion => motion.IsPut(context))
                .Select(motion => new JsonObject { [MeetingFields.Motion] = motion.Id }),
        ]);
}
