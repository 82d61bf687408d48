using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>A line of a list of members, and the person to whom it refers.</summary>
/// <param name="Personal">the lookup key of the personal identity number; 0 if there is none</param>
/// <param name="Card">the lookup key of the card number; 0 if there is none</param>
/// <param name="Cell">the cell's name as the file writes it</param>
internal sealed record IdentifiedLine(
    int Number,
    LinePlace At,
    ListedMember Listed,
    long Personal,
    long Card,
    string? Cell,
    FoundPerson Found
)
{
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }
    public Text? Fault { get; init; }
    public Text? Skipped { get; init; }
    public ImmutableArray<Text> Notes { get; init; } = [];

    /// <summary>The people who must be loaded from the register to decide about this line.</summary>
    public IEnumerable<PersonId> PeopleToLoad =>
        Found.By switch
        {
            _ when Fault is not null || Skipped is not null => [],
            FoundBy.Guess or FoundBy.Several => Found.Candidates,
            _ => Found.Person == default ? [] : [Found.Person],
        };
}

/// <summary>Turns a line of a member list into a staged line of the preview.</summary>
/// <param name="newCells">the cells that the import will create</param>
/// <param name="reach">the organisation whose people may be changed</param>
/// <param name="asOf">the day of the list</param>
internal sealed class MemberLineMatcher(
    ReferenceData referenceData,
    PersonNumbers numbers,
    ImmutableArray<Organisation> newCells,
    OrganisationId reach,
    DateOnly asOf,
    DateOnly today
)
{
    /// <summary>A person cannot be entered if one of these fields is missing.</summary>
    private static readonly string[] RequiredFields =
    [
        LineComparison.Name,
        LineComparison.BirthDate,
        LineComparison.JoinDate,
        LineComparison.Cell,
        "status",
    ];
    private static readonly Text CellOutOfReach = new(
        "Chi bộ này không thuộc phạm vi của đồng chí.",
        "You do not have access to this cell."
    );

    private static readonly Text NumberLeftOut = new(
        "Số lý lịch ở dòng này đã là của đảng viên khác, nên không được ghi.",
        "Another member has the member number in this row, so the number is not imported."
    );

    public static readonly ImmutableArray<RowChoice> DuplicateChoices =
    [
        new(RowChoice.Follow, new("Lấy dòng này", "Use this row")),
        new(RowChoice.Keep, new("Bỏ dòng này", "Skip this row")),
    ];

    private readonly OrganisationDirectory directory = newCells.IsEmpty
        ? referenceData.Directory
        : referenceData.Directory.Replacing(newCells, []);
    private readonly Dictionary<OrganisationId, string> paths = [];
    private readonly MemberRules rules = new(referenceData.Rules, referenceData.Province, today);

    public DateOnly AsOf { get; } = asOf;

    /// <summary>The date on which the register's history begins.</summary>
    public DateOnly RegisterStart { get; set; } = asOf;

    public Func<OrganisationId, bool> WithinPredicate(OrganisationId above)
    {
        if (above == directory.Root)
            return _ => true;
        HashSet<OrganisationId> below = [.. directory.WithinAt(above, today)];
        return below.Contains;
    }

    /// <summary>Returns the prefix of the paths of an organisation and all below it.</summary>
    public string ReachOf(OrganisationId above) => directory.PathPrefixAt(above, today);

    public SoughtPerson SoughtBy(MemberLine line)
    {
        var (personal, card) = (numbers.HashPersonalNumber(line.PersonalId), numbers.HashCardNumber(line.CardNumber));
        var keys = PersonNumbers.Keys(line.Name, line.BirthDate, line.MemberNumber, personal, card);
        return new(line.Name, line.MemberNumber, keys);
    }

    /// <summary>Takes a line from the reader and looks up the person to whom it refers.</summary>
    public static IdentifiedLine Identify(int number, MemberLine line, PersonKeys keys, KnownPeople known)
    {
        var listed = new ListedMember(
            line.Name,
            line.BirthDate,
            line.Cells,
            line.Sex,
            line.Ethnicity,
            line.JoinDate,
            line.OfficialDate,
            line.DecisionDate,
            line.State,
            line.Marks,
            line.CardNumber,
            line.MemberNumber,
            line.Email,
            DetailValues.From(line.Details)
        );
        // A duplicate row is not looked up again.
        var found = line.Skipped is SkipReasons.Twice or SkipReasons.Example
            ? FoundPerson.Nobody
            : known.Find(number, keys, line.Cells);
        var fault = line.Faults.FirstOrDefault(problem => RequiredFields.Contains(problem.Field));
        var isImportable = line.Skipped is null && fault is null;
        var hasUsedNumber = isImportable && !known.TryClaimNumber(keys.Number, found);
        if (hasUsedNumber)
        {
            listed = listed with { MemberNumber = null };
            keys = keys with { Number = 0 };
        }
        if (isImportable && found.By == FoundBy.Nobody)
            known.AddLine(number, keys, line.Cells.Length == 1 ? line.Cells[0] : default);
        return new(number, line.At, listed, keys.Personal, keys.Card, line.CellWords, found)
        {
            Post = line.Post,
            PostAt = line.PostAt,
            PostWords = line.PostWords,
            Fault = fault?.Words,
            Skipped = line.Skipped is { } skipReason ? SkipReasons.Describe(skipReason) : null,
            Notes =
            [
                .. line
                    .Faults.Where(problem => !RequiredFields.Contains(problem.Field))
                    .Select(problem => problem.Words),
                .. hasUsedNumber ? [NumberLeftOut] : Array.Empty<Text>(),
            ],
        };
    }

    /// <param name="chosen">what somebody has chosen for this line</param>
    public StagedLine Match(
        IdentifiedLine line,
        IReadOnlyDictionary<PersonId, FoundInRegister> register,
        string? chosen
    )
    {
        var listed = line.Listed;
        var found = line.Found;
        var staged = new StagedLine(line.Number, line.At, RowState.Error, listed.Name)
        {
            Line = ImportJson.Write(listed),
            Post = line.Post,
            PostAt = line.PostAt,
            PostWords = line.PostWords,
            PersonalKey = line.Personal,
            CardKey = line.Card,
            Organisation = listed.Cells is [var only] ? only : null,
        };
        if (line.Skipped is not null)
            return WithState(line, staged, RowState.Skipped, line.Skipped) with { Line = null };
        if (line.Fault is not null)
            return WithState(line, staged, RowState.Error, line.Fault) with { Line = null };
        if (found.EarlierLine != 0 && chosen is null)
            return WithState(
                line,
                staged,
                RowState.Conflict,
                new("Có một dòng khác cũng về đồng chí này.", "Another row refers to the same person."),
                DuplicateChoices
            ) with
            {
                Person = found.Person == default ? null : found.Person,
            };
        if (found.By is FoundBy.Guess or FoundBy.Several)
        {
            var candidates = found
                .Candidates.Where(person =>
                    register.TryGetValue(person, out var candidate) && IsWithin(candidate.Known.Record.Cell)
                )
                .ToArray();
            if (
                candidates.FirstOrDefault(person => chosen == $"person/{person}") is var chosenPerson
                && chosenPerson != default
            )
                return Compare(line, staged with { Person = chosenPerson }, register[chosenPerson], chosen);
            if (candidates.Length > 0 && chosen != RowChoice.New && !IsCellChoice(chosen, listed))
                return WithState(
                    line,
                    staged,
                    RowState.Conflict,
                    IdentityQuestion(candidates, register, listed),
                    [
                        .. candidates.Select(person => ChoiceForCandidate(person, register[person])),
                        new(RowChoice.New, new("Là người mới", "Add as a new person")),
                    ]
                );
        }
        else if (found.Person != default && register.TryGetValue(found.Person, out var known))
        {
            return IsWithin(known.Known.Record.Cell)
                ? Compare(line, staged with { Person = found.Person }, known, chosen)
                : WithState(
                    line,
                    staged,
                    RowState.Conflict,
                    new(
                        "Số này đã có trong sổ ở một tổ chức khác. Đề nghị cán bộ tổ chức cấp trên xem lại.",
                        "This number is already registered at another organisation. Contact the organisation "
                            + "officer at the level above."
                    )
                );
        }
        return StageNewPerson(line, staged, chosen);
    }

    private static StagedLine WithState(
        IdentifiedLine line,
        StagedLine staged,
        RowState state,
        Text? reason,
        params ImmutableArray<RowChoice> choices
    ) => staged with { State = state, RemarksJson = RemarksJsonOf(line, [], reason, choices) };

    private StagedLine StageNewPerson(IdentifiedLine line, StagedLine staged, string? chosen)
    {
        var listed = line.Listed;
        if (chosen == RowChoice.Keep)
            return WithState(
                line,
                staged,
                RowState.Skipped,
                new("Đã chọn bỏ dòng này.", "You chose to skip this row.")
            );
        if (listed.Cells.Length == 0)
            return WithState(line, staged, RowState.Error, new("Chưa rõ chi bộ.", "The cell could not be identified."));
        var cell = listed.Cells is [var organisation]
            ? organisation
            : listed.Cells.FirstOrDefault(option => chosen == $"cell/{option}");
        if (cell == default)
            return WithState(
                line,
                staged,
                RowState.Conflict,
                new(
                    $"Có {listed.Cells.Length} chi bộ tên “{line.Cell}”. Đồng chí này thuộc chi bộ nào?",
                    $"{listed.Cells.Length} cells are called “{line.Cell}”. Which one does this person belong to?"
                ),
                [.. listed.Cells.Select(option => RowChoice.From(option, NameWithParent(option)))]
            );
        if (!IsWithin(cell))
            return WithState(line, staged, RowState.Error, CellOutOfReach);
        var record = listed.CreateRecord(default, cell, rules.ProbationMonths);
        if (rules.FaultsOf(null, record).FirstOrDefault() is { } fault)
            return WithState(line, staged, RowState.Error, fault.Sentence);
        return staged with
        {
            State = RowState.New,
            Organisation = cell,
            Record = record,
            UnitPath = PathOf(cell),
            Email = listed.Email,
            RemarksJson = RemarksJsonOf(line, [], null, []),
            ValidFrom = HistoryStartOf(record),
            Card =
                listed.CardNumber is null && line.Personal == 0 ? null : RegisterPeople.CardJsonOf(listed.CardNumber),
        };
    }

    /// <summary>
    /// The history begins on the day of the list. For a probationary member it begins at admission, but not before the register's first
    /// day.
    /// </summary>
    private DateOnly HistoryStartOf(MemberRecord record)
    {
        if (record is not { State: MemberStates.Probationary, JoinDate: { } joined })
            return AsOf;
        var earliest = joined > RegisterStart ? joined : RegisterStart;
        return earliest < AsOf ? earliest : AsOf;
    }

    public static StagedLine WithPersonId(StagedLine line, PersonId person) =>
        line with
        {
            Person = person,
            Record = line.Record! with { Id = person },
        };

    public static Text DuplicateReason(LinePlace at) =>
        new($"Dòng {at.Row} cũng về đồng chí này.", $"Row {at.Row} refers to the same person.");

    /// <summary>Returns a question for each post that the member holds in the cell that they leave.</summary>
    public IEnumerable<ReadQuestion> PostQuestions(MemberRecord before, MemberRecord after) =>
        before.Cell == after.Cell
            ? []
            : directory
                .PostsOf(before.Id, today)
                .Where(post => post.Organisation == before.Cell)
                .Select(post => new ReadQuestion(
                    $"post/{post.Id}",
                    new(
                        $"Đồng chí {before.Name} còn là {directory.Roles.NameOf(post.Role).LowerFirst()} {directory.NameOf(post.Organisation).LowerFirst()}; kết thúc chức danh?",
                        $"{before.Name} is still {directory.Roles.LabelOf(post.Role).En.LowerFirst()} of "
                            + $"{directory.LabelOf(post.Organisation).En}. End the post?"
                    ),
                    [new("keep", new("Vẫn giữ", "Keep the post")), new("end", new("Kết thúc", "End the post"))]
                ));

    private StagedLine Compare(IdentifiedLine line, StagedLine staged, FoundInRegister known, string? chosen)
    {
        var compared = LineComparison.Compare(
            line.Listed,
            line.Personal != 0,
            known.Known,
            known.OpenCase,
            cell => directory.NameOf(cell),
            rules.ProbationMonths,
            chosen
        );
        var record = compared.Followed;
        var remarksJson = RemarksJsonOf(
            line,
            compared.Changes,
            compared.Reason,
            compared.Choices.IsDefault ? [] : compared.Choices
        );
        staged = staged with
        {
            State = compared.State,
            Seen = known.Seen,
            Organisation = record.Cell,
            RemarksJson = remarksJson,
        };
        if (compared.State is RowState.Same or RowState.Conflict)
            return staged with { Line = compared.State == RowState.Same ? null : staged.Line };
        if (compared.State == RowState.Changed && !IsWithin(record.Cell))
            return WithState(line, staged, RowState.Error, CellOutOfReach);
        if (rules.FaultsOf(known.Known.Record, record).FirstOrDefault() is { } fault)
            return WithState(line, staged, RowState.Error, fault.Sentence);
        var changesCardOrId = compared.Changes.Any(change =>
            change.Field is LineComparison.CardNumber or LineComparison.PersonalId
        );
        return staged with
        {
            // A person who was removed by undoing an import comes back with the earlier record.
            State =
                known.Known.Record.State == MemberStates.Out
                && known.History.All(row => row.Record.IsMember || row.Record.State == MemberStates.Out)
                    ? RowState.New
                    : RowState.Changed,
            Record = record,
            UnitPath = PathOf(record.Cell),
            ValidFrom = AsOf,
            Email = line.Listed.Email,
            Card = changesCardOrId ? RegisterPeople.CardJsonOf(line.Listed.CardNumber ?? known.Known.CardNumber) : null,
            PersonalKey = line.Personal != 0 ? line.Personal : known.PersonalKey,
            CardKey = line.Card != 0 ? line.Card : known.CardKey,
        };
    }

    private Text IdentityQuestion(
        PersonId[] candidates,
        IReadOnlyDictionary<PersonId, FoundInRegister> register,
        ListedMember listed
    )
    {
        if (candidates is not [var person])
            return new(
                $"Có {candidates.Length} đồng chí cùng tên, cùng ngày sinh.",
                $"{candidates.Length} people have this name and date of birth."
            );
        var record = register[person].Known.Record;
        if (record.Born is { } born && listed.BirthDate?.Agrees(born) == false)
            return new(
                $"Có phải cùng một người, trong sổ sinh ngày {born}? Nếu phải, ngày sinh sẽ theo tệp.",
                $"Is this the same person as the one born on {born} in the register? If so, the date will follow the file."
            );
        return SameWords.AreEqual(record.Name, listed.Name)
            ? new(
                $"Có phải cùng một người, chuyển từ {directory.NameOf(record.Cell).LowerFirst()}?",
                $"Is this the same person, transferred from {directory.LabelOf(record.Cell).En}?"
            )
            : new(
                $"Có phải cùng một người, trong sổ là “{record.Name}”?",
                $"Is this the same person as “{record.Name}” in the register?"
            );
    }

    private RowChoice ChoiceForCandidate(PersonId person, FoundInRegister found) =>
        RowChoice.From(
            person,
            new(
                $"Là đồng chí ở {NameWithParent(found.Known.Record.Cell).Vi.LowerFirst()}",
                $"The person in {NameWithParent(found.Known.Record.Cell).En}"
            )
        );

    /// <summary>Returns a cell's name with its parent's name, because two cells may have the same name.</summary>
    private Text NameWithParent(OrganisationId cell)
    {
        var above = directory.Find(cell) is null ? null : directory.ParentAt(cell, today);
        return above is { } parent && parent != directory.Root
            ? new(
                $"{directory.NameOf(cell)}, {directory.NameOf(parent)}",
                $"{directory.LabelOf(cell).En}, {directory.LabelOf(parent).En}"
            )
            : directory.LabelOf(cell);
    }

    private static bool IsCellChoice(string? chosen, ListedMember listed) =>
        listed.Cells.Any(cell => chosen == $"cell/{cell}");

    private bool IsWithin(OrganisationId cell) => reach == directory.Root || directory.IsWithin(cell, reach, today);

    private string PathOf(OrganisationId cell)
    {
        if (!paths.TryGetValue(cell, out var path))
            paths.Add(
                cell,
                path = directory.Find(cell) is null ? OrganisationDirectory.Everywhere : directory.PathAt(cell, today)
            );
        return path;
    }

    private static string? RemarksJsonOf(
        IdentifiedLine line,
        ImmutableArray<FieldChange> changes,
        Text? reason,
        ImmutableArray<RowChoice> choices
    ) =>
        changes.IsEmpty && reason is null && line.Notes.IsEmpty
            ? null
            : ImportJson.Write(new LineRemarks(changes, reason, choices, line.Notes));

    /// <summary>Restores the line as it was taken from the file, with the people to whom it may refer.</summary>
    public static IdentifiedLine Restore(ImportLine line)
    {
        PersonId[] candidates =
        [
            .. line
                .Remarks.Choices.Where(choice => choice.Id.StartsWith("person/", StringComparison.Ordinal))
                .Select(choice => new PersonId(int.Parse(choice.Id["person/".Length..], CultureInfo.InvariantCulture))),
        ];
        var found =
            candidates.Length > 0 ? new FoundPerson(FoundBy.Several, candidates[0], 0, [.. candidates])
            : line.Person is { } person ? new(FoundBy.Number, person, 0, [])
            : FoundPerson.Nobody;
        return new(line.Number, line.At, line.Line!, line.PersonalKey, line.CardKey, null, found)
        {
            Post = line.Post,
            PostAt = line.PostAt,
            PostWords = line.PostWords,
            Notes = line.Remarks.Notes.IsDefault ? [] : line.Remarks.Notes,
        };
    }
}

/// <summary>Why the import skips a line.</summary>
internal static class SkipReasons
{
    public const string Twice = "row-twice",
        Gone = "gone",
        Example = "example";

    public static Text Describe(string skipReason) =>
        skipReason switch
        {
            Twice => new("Giống hệt một dòng ở trên.", "Duplicate of an earlier row."),
            Gone => new(
                "Theo tệp, đồng chí này không còn sinh hoạt ở đây.",
                "According to the file, this person is no longer a member here."
            ),
            Example => new("Đây là dòng ví dụ.", "This is an example row."),
            _ => new("Dòng này không tính.", "This row is ignored."),
        };
}
