using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>The facts needed to decide an act on a person.</summary>
/// <param name="History">the person's rows in the order in which they were written; empty for a new person</param>
/// <param name="OpenCase">the number of an open case about the person, if the acting user may know of it</param>
/// <param name="Cause">the cause to store in the new rows</param>
public sealed record MemberFacts(
    OrganisationDirectory Directory,
    MemberRules Rules,
    DateOnly Today,
    Instant Now,
    ImmutableArray<MemberRow> History,
    string? OpenCase,
    string Cause
)
{
    public MemberRecord? Record => MemberHistory.AsOf(History, Today, Now);

    /// <summary>When two duplicate entries are merged: the entry that is kept.</summary>
    public MemberRecord? SameAs { get; init; }
}

/// <summary>The result of an act on a person: a refusal, or the new history rows and the posts that the act ends.</summary>
/// <param name="Detail">what changes, old → new</param>
/// <param name="Warnings">warnings to show to the user before the act</param>
public sealed record MemberDecision(
    Refusal? Refusal,
    ImmutableArray<MemberRow> Added,
    ImmutableArray<Position> Posts,
    Text Detail,
    ImmutableArray<Text> Warnings
)
{
    /// <summary>The person's seats that the act ends or restores.</summary>
    public ImmutableArray<BodyMember> Seats { get; init; } = [];

    /// <summary>What the audit log says. It names a changed detail without its values, which the log's readers may not see.</summary>
    public Text Logged { get; init; } = Detail;

    internal static MemberDecision Refuse(Refusal refusal) => new(refusal, [], [], new(""), []);
}

/// <summary>
/// Decides manual changes to a person's record. Nothing is deleted: new rows are added for the same days. Nobody is admitted, recognised,
/// struck off or expelled without the number and date of the decision, and nobody is left without a cell.
/// </summary>
public static class MemberActs
{
    /// <summary>The ends of membership that may be entered by hand.</summary>
    public static readonly ImmutableArray<string> ExitStates =
    [
        MemberStates.Deceased,
        MemberStates.StruckOff,
        MemberStates.Left,
        MemberStates.Expelled,
        MemberStates.AdmissionCancelled,
    ];

    /// <summary>
    /// Validates a manual change and returns its rows. A backdated change must be valid on its date and on all later
    /// dates.
    /// </summary>
    public static MemberDecision Decide(MemberAct act, MemberFacts facts)
    {
        if (Remarks.TooLongIn(act) is { } tooLong)
            return MemberDecision.Refuse(tooLong);
        var decision = DecideByKind(act, facts);
        if (decision.Refusal is not null)
            return decision;
        var before = MemberTimeline.From(facts.History, facts.Now);
        var after = MemberTimeline.From([.. facts.History, .. decision.Added], facts.Now);
        if (after.FaultSince(before, facts.Directory) is { } fault)
            return MemberDecision.Refuse(Refusal.ForField(act.Since is null ? "cell" : "from", "invalid", fault));
        if (after.FaultSince(before, facts.Rules) is { } ruleFault)
            return MemberDecision.Refuse(Refusal.ForField(FieldOf(ruleFault, act), "invalid", ruleFault.Sentence));
        var seats = MemberSeats.ChangedSeats(act.Person, before, after, facts.Directory);
        return decision with
        {
            Seats = seats,
            Warnings = [.. decision.Warnings, .. seats.Select(seat => DescribeSeatChange(seat, facts.Directory))],
        };
    }

    /// <summary>
    /// Returns the form field at which to show a fault. Only the edit form has the record's fields, so other actions
    /// show it at their date.
    /// </summary>
    private static string FieldOf(MemberFault fault, MemberAct act) => act is EditMember ? fault.Field : "from";

    private static Text DescribeSeatChange(BodyMember seat, OrganisationDirectory directory)
    {
        var vi = $"{directory.Bodies.NameOf(seat.Body).ToLowerInvariant()}, {directory.NameOf(seat.Organisation)}";
        var en =
            $"{directory.Bodies.LabelOf(seat.Body).En.ToLowerInvariant()}, {directory.LabelOf(seat.Organisation).En}";
        return seat.To is null
            ? new($"Tiếp tục tham gia {vi}.", $"This seat is restored: {en}.")
            : new($"Thôi tham gia {vi}.", $"This seat also ends: {en}.");
    }

    /// <summary>Returns why a membership cannot have ended on a day, or null if it can. No move or recognition may follow the end.</summary>
    internal static Text? FaultOfEndDay(MemberTimeline timeline, DateOnly day, OrganisationDirectory directory)
    {
        if (timeline.On(day.AddDays(-1)) is not { IsMember: true } && timeline.On(day) is not { IsMember: true })
            return new(
                $"Sổ không ghi người này là đảng viên ngày {day.Print()}.",
                $"The register does not list this person as a member on {day.Print()}."
            );
        if (timeline.On(day) is { Joined: { } joined } member && day < joined.First)
            return MemberTimeline.BeforeAdmissionMessage(member);
        var later = timeline
            .Changes(record => (record.State, record.Cell))
            .Where(change => change.Day > day && !IsMerger(change.Day, change.Before, change.After, directory))
            .Select(change => (DateOnly?)change.Day)
            .LastOrDefault();
        return later is { } changedOn ? ChangedLater(changedOn) : null;
    }

    internal static bool IsMerger(
        DateOnly day,
        MemberRecord before,
        MemberRecord after,
        OrganisationDirectory directory
    ) => directory.SuccessorAt(before.Cell, day) == after.Cell;

    private static Text ChangedLater(DateOnly day) =>
        new(
            $"Sổ đã ghi một thay đổi của người này từ {day.Print()}. Đề nghị xem lại ngày, hoặc sửa thay đổi đó trước.",
            $"A change for this person is already recorded from {day.Print()}. Check the date, or correct "
                + "that change first."
        );

    private static MemberDecision DecideByKind(MemberAct act, MemberFacts facts)
    {
        if (act is AddMember add)
            return Add(add, facts);
        if (facts.Record is not { } record)
            return MemberDecision.Refuse(PersonNotFound);
        if (act.Since is { } since && since > facts.Today)
            return MemberDecision.Refuse(FutureDate("from", since));
        return act switch
        {
            EditMember edit => Edit(edit, record, facts),
            AmendMember amend => MemberAmendments.Amend(amend, facts),
            // the person's open cases are updated automatically
            EndMember { State: MemberStates.Deceased } death => End(death, record, facts),
            RemoveMember { SameAs: not null } join => MemberAmendments.Remove(join, record, facts),
            // while a case is open, what its procedure decides must be entered in that case
            _ when facts.OpenCase is { } number => MemberDecision.Refuse(
                new(
                    "open-case",
                    $"Đang có hồ sơ {number}; ghi việc này trong hồ sơ.",
                    $"Case {number} is open. Record this in that case."
                )
            ),
            RemoveMember remove => MemberAmendments.Remove(remove, record, facts),
            MoveMember move => Move(move, record, facts),
            RecogniseMember recognise => Recognise(recognise, record, facts),
            EndMember end => End(end, record, facts),
            _ => throw new InvalidOperationException($"There is no handler for {act.Name}."),
        };
    }

    /// <summary>
    /// Checks whether two entries seem to be the same person: the names match, ignoring case, and the known parts of the birth dates agree.
    /// </summary>
    public static bool IsSamePerson(string name, KnownDay? born, string otherName, KnownDay? otherBorn) =>
        born is { } day && otherBorn is { } other && day.Agrees(other) && Matching.SameWords.AreEqual(name, otherName);

    /// <summary>A typed name with composed letters and single spaces.</summary>
    public static string NormalizeName(string? typed) => Spelling.Normalize(typed ?? "").CollapseWhitespace();

    private static MemberDecision Add(AddMember add, MemberFacts facts)
    {
        var earlierDetails = facts.Record?.Details ?? default;
        var typed = add.Record with
        {
            Name = NormalizeName(add.Record.Name),
            Details = earlierDetails.With(add.Record.Details.All),
        };
        var record = MemberRules.WithDerivedDates(null, typed, facts.Rules.ProbationMonths);
        var errors = ValidateFields(null, typed, record, facts);
        if (record.BirthDate is null)
            errors.TryAdd(
                "birthDate",
                new(
                    "Đề nghị nhập ngày sinh; chỉ biết năm thì nhập năm.",
                    "Enter the date of birth, or just the year if the date is unknown."
                )
            );
        if (record.JoinDate is null)
            errors.TryAdd("joinDate", new("Đề nghị nhập ngày vào Đảng.", "Enter the date of admission to the Party."));
        if (!record.IsMember)
            errors.TryAdd("state", new("Đề nghị chọn chính thức hoặc dự bị.", "Choose full or probationary."));
        if (record.State == MemberStates.Probationary)
        {
            if (record.JoinDate is not null && record.JoinKnown != KnownPart.Day)
                errors.TryAdd(
                    "joinDate",
                    new(
                        "Đảng viên dự bị cần đủ ngày, tháng, năm vào Đảng.",
                        "Enter the full admission date for a probationary member."
                    )
                );
            if (string.IsNullOrWhiteSpace(record.AdmissionDecisionNo))
                errors.TryAdd(
                    "admissionDecisionNo",
                    new("Đề nghị nhập số quyết định kết nạp.", "Enter the admission decision number.")
                );
            if (record.DecisionDate is null)
                errors.TryAdd(
                    "decisionDate",
                    new("Đề nghị nhập ngày quyết định kết nạp.", "Enter the admission decision date.")
                );
        }
        if (add.From > facts.Today)
            errors.TryAdd("from", FutureDate("from", add.From).Sentence);
        if (errors.Count > 0)
            return MemberDecision.Refuse(Invalid(errors));
        if (facts.Record is { IsMember: true } existing)
            return MemberDecision.Refuse(AlreadyListed(existing, facts.Directory));
        var lastChange = MemberTimeline
            .From(facts.History, facts.Now)
            .Changes(known => known.IsMember)
            .LastOrDefault()
            .Day;
        if (add.From < lastChange)
            return MemberDecision.Refuse(Refusal.ForField("from", "invalid", ChangedLater(lastChange)));
        // a person who is already in the register (a sympathiser, a former member) keeps the same identity
        var row = new MemberRow(record, add.From, null, facts.Now, facts.Cause);
        return new(
            null,
            [row],
            [],
            new(
                $"{MemberStates.NameOf(record.State)}, {facts.Directory.NameOf(record.Cell)}",
                $"{MemberStates.LabelOf(record.State).En}, {facts.Directory.LabelOf(record.Cell).En}"
            ),
            []
        );
    }

    /// <summary>Returns the refusal for a person who is already on a list.</summary>
    public static Refusal AlreadyListed(MemberRecord existing, OrganisationDirectory directory) =>
        new(
            "person-exists",
            $"Đã có {existing.Name}, sinh {existing.Born}, ở {directory.NameOf(existing.Cell)}. Mở người này?",
            $"{existing.Name}, born {existing.Born}, is already listed in {directory.LabelOf(existing.Cell).En}. "
                + "Open their record?"
        );

    private static MemberDecision Edit(EditMember edit, MemberRecord record, MemberFacts facts)
    {
        var typed = edit.Wanted with { Name = NormalizeName(edit.Wanted.Name) };
        var wanted = MemberRules.WithDerivedDates(edit.Seen, typed, facts.Rules.ProbationMonths);
        var fields = MemberField.DifferingFields(edit.Seen, wanted);
        if (fields.IsEmpty)
            return MemberDecision.Refuse(Unchanged);
        var errors = ValidateFields(edit.Seen, typed, wanted, facts);
        if (edit.From is null && string.IsNullOrWhiteSpace(edit.Reason))
            errors.TryAdd("reason", Refusal.ReasonMissing.Sentence);
        if (edit.From is not null)
            foreach (var field in fields.Where(field => !field.Becomes))
                errors.TryAdd(
                    field.Id,
                    new(
                        $"{field.Name.Vi} không thay đổi theo thời gian. Nếu ghi sai, đề nghị chọn “Sửa cho đúng”.",
                        $"{field.Name.En} cannot change over time. To fix a mistake, choose “Correct”."
                    )
                );
        if (fields.Any(field => field.Id == "state"))
            CheckStateChange(edit.Seen, typed, errors);
        if (errors.Count > 0)
            return MemberDecision.Refuse(Invalid(errors));
        var recordOnDate = edit.From is { } from
            ? MemberHistory.AsOf(facts.History, from, facts.Now) ?? record
            : record;
        if (fields.FirstOrDefault(field => !Equals(field.Read(recordOnDate), field.Read(edit.Seen))) is { } staleField)
            return MemberDecision.Refuse(
                new(
                    "changed-meanwhile",
                    $"{staleField.Name.Vi} đã được người khác sửa thành “{staleField.Print(recordOnDate, facts.Directory.LabelOf).Vi}”. Đề nghị xem lại.",
                    $"{staleField.Name.En} was changed to "
                        + $"“{staleField.Print(recordOnDate, facts.Directory.LabelOf).En}” by another user. Review "
                        + "the change and try again."
                )
            );
        var added = MemberHistory.BuildEditRows(facts.History, edit.Seen, wanted, edit.From, facts.Now, facts.Cause);
        var movedOn = edit.From ?? facts.Today;
        return new(
            null,
            added,
            EndPosts(record.Id, movedOn, facts, post =>
                IsLeftBehind(post, edit.Seen.Cell, wanted.Cell, movedOn, facts.Directory)
            ),
            Changes.Join(fields.Select(ChangeOf)),
            [.. WarningsOfEdit(edit.Seen, wanted, facts)]
        )
        {
            Logged = Changes.Join(
                fields.Select(field => MemberDetails.IsDetail(field.Id) ? field.Name : ChangeOf(field))
            ),
        };

        Text ChangeOf(MemberField field) => field.DescribeChange(edit.Seen, wanted, facts.Directory.LabelOf);
    }

    private static IEnumerable<Text> WarningsOfEdit(MemberRecord seen, MemberRecord wanted, MemberFacts facts)
    {
        var keepsVoting = wanted.VotingFrom == seen.VotingFrom && wanted.VotingFrom > wanted.OfficialDate;
        if (keepsVoting && wanted.OfficialDate != seen.OfficialDate)
            yield return new(
                $"“Được biểu quyết từ” vẫn là {wanted.VotingFrom.Print()}, vì ngày này được ghi riêng. Nếu cũng sai, đề nghị sửa cùng lúc.",
                $"“Eligible to vote from” stays {wanted.VotingFrom.Print()}, because it was recorded separately. "
                    + "If it is wrong too, correct it now."
            );
        if (facts.OpenCase is { } number)
            yield return new(
                $"Hồ sơ {number} đang mở lấy theo sổ; biểu mẫu đã gửi và văn bản đã lập giữ nguyên.",
                $"Open case {number} follows the register. Its submitted forms and its papers stay as they are."
            );
    }

    private static void CheckStateChange(MemberRecord seen, MemberRecord wanted, Dictionary<string, Text> errors)
    {
        if (!seen.IsMember || !wanted.IsMember)
            errors.TryAdd(
                "state",
                new(
                    "Ở đây chỉ sửa được giữa dự bị và chính thức.",
                    "You can only switch between probationary and full membership here."
                )
            );
        else if (wanted.State == MemberStates.Official)
        {
            if (string.IsNullOrWhiteSpace(wanted.RecognitionDecisionNo))
                errors.TryAdd(
                    "recognitionDecisionNo",
                    new("Đề nghị nhập số quyết định công nhận.", "Enter the recognition decision number.")
                );
            if (wanted.VotingFrom is null)
                errors.TryAdd(
                    "votingFrom",
                    new(
                        "Đề nghị nhập ngày ký quyết định công nhận.",
                        "Enter the date the recognition decision was signed."
                    )
                );
            if (wanted.OfficialDate is null)
                errors.TryAdd("officialDate", new("Đề nghị nhập ngày chính thức.", "Enter the full membership date."));
        }
    }

    private static MemberDecision Move(MoveMember move, MemberRecord record, MemberFacts facts)
    {
        var errors = new Dictionary<string, Text>();
        if (FaultOfCell(move.To, move.From, facts.Directory, facts.Today) is { } fault)
            errors.Add("to", fault);
        else if (move.To == record.Cell)
            errors.Add(
                "to",
                new($"{record.Name} đang sinh hoạt ở chính chi bộ này.", $"{record.Name} is already in this cell.")
            );
        RequirePaper(move.Paper, errors, facts.Today);
        if (errors.Count > 0)
            return MemberDecision.Refuse(Invalid(errors));
        if (MemberStates.HasEnded(record.State))
            return MemberDecision.Refuse(WrongState(record));
        if (MemberHistory.AsOf(facts.History, move.From, facts.Now) is not { } recordOnDate)
            return MemberDecision.Refuse(Refusal.ForField("from", "invalid", BeforeFirstRecord(facts)));
        var timeline = MemberTimeline.From(facts.History, facts.Now);
        var moved = timeline.Change(
            move.From,
            known => known.Cell == recordOnDate.Cell,
            known => known with { Cell = move.To, TransferPending = false }
        );
        // a later merger of the former cell no longer applies to the member
        if (
            timeline.Changes(known => known.Cell).FirstOrDefault(change => change.Day > move.From)
                is { Before: not null } next
            && IsMerger(next.Day, next.Before, next.After, facts.Directory)
        )
            moved = moved.Change(
                next.Day,
                known => known.Cell == next.After.Cell,
                known => known with { Cell = move.To }
            );
        if (recordOnDate.Cell == move.To)
            return MemberDecision.Refuse(Unchanged);
        var wanted = recordOnDate with { Cell = move.To, TransferPending = false };
        var posts = EndPosts(record.Id, move.From, facts, post =>
            IsLeftBehind(post, recordOnDate.Cell, move.To, move.From, facts.Directory)
        );
        return new(
            null,
            moved.RowsSince(timeline, facts.Now, facts.Cause),
            posts,
            MemberField.Get("cell").DescribeChange(recordOnDate, wanted, facts.Directory.LabelOf),
            DescribeEndedPosts(posts, facts.Directory.Roles)
        );
    }

    private static MemberDecision Recognise(RecogniseMember recognise, MemberRecord record, MemberFacts facts)
    {
        var errors = new Dictionary<string, Text>();
        RequirePaper(recognise.Paper, errors, facts.Today);
        if (record.JoinDate is { } joined && recognise.From <= joined)
            errors.TryAdd(
                "from",
                new(
                    $"Ngày chính thức phải sau ngày vào Đảng ({record.Joined}).",
                    $"The date must be after the admission date ({record.Joined})."
                )
            );
        if (errors.Count > 0)
            return MemberDecision.Refuse(Invalid(errors));
        return Apply(
            new BecameOfficial(recognise.From, recognise.Paper!.Date!.Value, recognise.Paper.Number),
            record,
            facts,
            []
        );
    }

    private static MemberDecision End(EndMember end, MemberRecord record, MemberFacts facts)
    {
        var errors = new Dictionary<string, Text>();
        if (!ExitStates.Contains(end.State))
            errors.Add("state", new("Đề nghị chọn việc đã xảy ra.", "Choose what has happened."));
        if (end.State != MemberStates.Deceased)
            RequirePaper(end.Paper, errors, facts.Today);
        if (errors.Count > 0)
            return MemberDecision.Refuse(Invalid(errors));
        var number = end.Paper?.Number;
        MemberEffect effect =
            end.State == MemberStates.StruckOff && record.State == MemberStates.Probationary
                ? new StruckOffProbationary(end.From, number!)
                : new MembershipEnded(end.State, end.From, number);
        var decision = Apply(effect, record, facts, EndPosts(record.Id, end.From, facts, _ => true));
        var timeline = MemberTimeline.From(facts.History, facts.Now);
        return decision.Refusal is null && FaultOfEndDay(timeline, end.From, facts.Directory) is { } fault
            ? MemberDecision.Refuse(Refusal.ForField("from", "invalid", fault))
            : decision;
    }

    private static MemberDecision Apply(
        MemberEffect effect,
        MemberRecord record,
        MemberFacts facts,
        ImmutableArray<Position> posts
    )
    {
        if (MemberHistory.AsOf(facts.History, effect.From, facts.Now) is not { } recordOnDate)
            return MemberDecision.Refuse(Refusal.ForField("from", "invalid", BeforeFirstRecord(facts)));
        if (effect.FindRefusal(recordOnDate) is not null || effect.FindRefusal(record) is not null)
            return MemberDecision.Refuse(WrongState(record));
        var after = effect.Apply(recordOnDate);
        return new(
            null,
            MemberHistory.BuildEffectRows(facts.History, effect, facts.Now, facts.Cause),
            posts,
            MemberField.Get("state").DescribeChange(recordOnDate, after),
            DescribeEndedPosts(posts, facts.Directory.Roles)
        );
    }

    /// <summary>Returns the person's posts, ended on the day before. An administrator's post stays until somebody takes it over.</summary>
    private static ImmutableArray<Position> EndPosts(
        PersonId person,
        DateOnly from,
        MemberFacts facts,
        Func<Position, bool> ends
    ) =>
        [
            .. facts
                .Directory.AllPostsOf(person)
                .Where(post => ends(post) && post.Role != Roles.Administrator && post.IsOpenAt(from))
                .Select(post => post.EndedBefore(from)),
        ];

    /// <summary>Whether a move from one cell to another takes its holder out of the post's organisation.</summary>
    internal static bool IsLeftBehind(
        Position post,
        OrganisationId from,
        OrganisationId to,
        DateOnly day,
        OrganisationDirectory directory
    ) => directory.IsWithin(from, post.Organisation, day) && !directory.IsWithin(to, post.Organisation, day);

    private static ImmutableArray<Text> DescribeEndedPosts(ImmutableArray<Position> ended, Roles roles) =>
        [
            .. ended.Select(post => new Text(
                $"Chức danh {roles.NameOf(post.Role).ToLowerInvariant()} kết thúc theo.",
                $"The post of {roles.LabelOf(post.Role).En.ToLowerInvariant()} also ends."
            )),
        ];

    /// <summary>Returns the errors of a form by field.</summary>
    /// <param name="seen">null for a new member</param>
    /// <param name="wanted">what was typed, with the dates that follow from it</param>
    private static Dictionary<string, Text> ValidateFields(
        MemberRecord? seen,
        MemberRecord typed,
        MemberRecord wanted,
        MemberFacts facts
    )
    {
        var errors = new Dictionary<string, Text>();
        var derivedFields = MemberField.DifferingFields(typed, wanted).Select(field => field.Id);
        var sourceField =
            typed.OfficialDate is not null && typed.OfficialDate != seen?.OfficialDate ? "officialDate" : "joinDate";
        foreach (var (field, sentence) in facts.Rules.FaultsOf(seen, wanted))
            // the user did not type a derived date, so its error is shown at the source date, and only as the first
            // error
            if (!derivedFields.Contains(field) || errors.Count == 0)
                errors.TryAdd(derivedFields.Contains(field) ? sourceField : field, sentence);
        if (wanted.Cell != seen?.Cell && FaultOfCell(wanted.Cell, facts.Today, facts.Directory) is { } fault)
            errors.Add("cell", fault);
        if (
            wanted.Joined is { } joined
            && joined != seen?.Joined
            && MembershipEndDay(wanted, facts) is { } end
            && end < joined.First
        )
            errors.TryAdd(
                "joinDate",
                new(
                    $"Ngày {joined} ở sau ngày người này không còn là đảng viên ({end.Print()}).",
                    $"{joined} is after the end of this person's membership ({end.Print()})."
                )
            );
        return errors;
    }

    /// <summary>The day on which the membership ended. Null for an expulsion, whose day not every editor may know.</summary>
    private static DateOnly? MembershipEndDay(MemberRecord record, MemberFacts facts) =>
        MemberStates.HasEnded(record.State) && record.State != MemberStates.Expelled && facts.History.Length > 0
            ? MemberAmendments.LastEnd(MemberTimeline.From(facts.History, facts.Now))?.Day
            : null;

    /// <summary>Returns why an effect of a case would leave a day on which no cell counts the member, or null if it would not.</summary>
    internal static Text? FaultOfCellChange(
        MemberEffect effect,
        MemberRecord before,
        MemberRecord after,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (!after.IsMember || after.Cell == before.Cell && before.IsMember)
            return null;
        return FaultOfArrivalDay(effect, after, directory) ?? FaultOfCell(after.Cell, effect.From, directory, today);
    }

    /// <summary>Nobody joins a cell before it was founded, or arrives from elsewhere before their admission.</summary>
    internal static Text? FaultOfArrivalDay(MemberEffect effect, MemberRecord after, OrganisationDirectory directory)
    {
        if (directory.Find(after.Cell) is { } cell && effect.From < cell.Founded)
            return TreeCheck.DescribeFounding(cell);
        return effect is MovedIn && effect.From < after.JoinDate ? MemberTimeline.BeforeAdmissionMessage(after) : null;
    }

    /// <param name="today">if given, the cell must still exist today; null: only the given day is checked</param>
    internal static Text? FaultOfCell(
        OrganisationId cell,
        DateOnly on,
        OrganisationDirectory directory,
        DateOnly? today = null
    ) =>
        directory.Find(cell) is not { } found ? new("Đề nghị chọn chi bộ.", "Choose the cell.")
        : !OrganisationTypes.IsCell(directory.TypeAt(cell, on))
            ? new(
                $"{found.Name} không phải là chi bộ. Đề nghị chọn chi bộ.",
                $"{found.NameEn} is not a cell. Choose a cell."
            )
        : found.Dissolved < (today > on ? today : on) ? TreeCheck.DescribeEnd(found)
        : null;

    private static void RequirePaper(PaperMark? paper, Dictionary<string, Text> errors, DateOnly today)
    {
        if (string.IsNullOrWhiteSpace(paper?.Number))
            errors.Add("paperNumber", new("Đề nghị nhập số quyết định.", "Enter the decision number."));
        if (paper?.Date is not { } day)
            errors.Add("paperDate", new("Đề nghị nhập ngày quyết định.", "Enter the decision date."));
        else if (day > today)
            errors.Add("paperDate", FutureDate("paperDate", day).Sentence);
    }

    private static Text BeforeFirstRecord(MemberFacts facts) =>
        new(
            $"Danh sách chỉ biết người này từ {facts.History.Min(row => row.ValidFrom).Print()}.",
            $"The register has no record of this person before {facts.History.Min(row => row.ValidFrom).Print()}."
        );

    internal static Refusal Invalid(Dictionary<string, Text> errors) =>
        Refusal.Invalid(
            errors.ToImmutableSortedDictionary(
                error => error.Key,
                error => ImmutableArray.Create(error.Value),
                StringComparer.Ordinal
            )
        );

    internal static Refusal FutureDate(string path, DateOnly day) =>
        Refusal.Invalid(
            path,
            $"Ngày {day.Print()} chưa đến; đề nghị ghi khi đến ngày.",
            $"{day.Print()} is in the future. Record the change on or after that date."
        );

    private static Refusal WrongState(MemberRecord record) =>
        new(
            "wrong-state",
            $"{record.Name} đang là “{MemberStates.UnrestrictedLabelOf(record.State).Vi}” nên không ghi được việc này.",
            $"This cannot be recorded, because {record.Name} has the status "
                + $"“{MemberStates.UnrestrictedLabelOf(record.State).En}”."
        );

    private static readonly Refusal PersonNotFound = new(
        "not-found",
        "Không tìm thấy người này trong danh sách.",
        "This person is not in the register."
    );
    internal static readonly Refusal Unchanged = new("nothing-changed", "Chưa có gì thay đổi.", "Nothing was changed.");
}
