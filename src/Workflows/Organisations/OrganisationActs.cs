using System.Text.RegularExpressions;
using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>What is known when an act on an organisation is decided.</summary>
/// <param name="Members">how many members belong to the organisation itself on the day of the act or later</param>
/// <param name="People">how many other people are on its lists: sympathisers, applicants</param>
/// <param name="OpenCases">how many cases are open in the organisation itself</param>
public sealed record OrganisationFacts(
    OrganisationDirectory Directory,
    DateOnly Today,
    Instant Now,
    int Members = 0,
    int People = 0,
    int OpenCases = 0
)
{
    /// <summary>For a restoration: the history of each person whose post ended with the organisation.</summary>
    public ImmutableArray<MemberRow> RowsOfHolders { get; init; } = [];
}

/// <summary>The result of an act on an organisation: a refusal, or the changed organisations and posts.</summary>
/// <param name="PeopleGoTo">the cell to which everybody on the lists of the organisation goes</param>
/// <param name="Detail">what changes, old → new</param>
public sealed record OrganisationDecision(
    Refusal? Refusal,
    ImmutableArray<Organisation> Organisations,
    ImmutableArray<Position> Posts,
    OrganisationId? PeopleGoTo,
    Text Detail
)
{
    internal static OrganisationDecision Refuse(Refusal refusal) => new(refusal, [], [], null, new(""));
}

/// <summary>Decides manual changes to the tree. It stays a tree, nobody is left without a cell, and no code is used twice.</summary>
public static partial class OrganisationActs
{
    /// <summary>
    /// Validates a manual change and returns its result. A backdated change must be valid on its date and on all later
    /// dates.
    /// </summary>
    public static OrganisationDecision Decide(OrganisationAct act, OrganisationFacts facts)
    {
        if (Remarks.TooLongIn(act) is { } tooLong)
            return OrganisationDecision.Refuse(tooLong);
        var decision = DecideByKind(act, facts);
        if (decision.Refusal is not null)
            return decision;
        return TreeCheck.FindProblem(facts.Directory, decision.Organisations) is { } fault
            ? Refuse(new() { [act is EndOrganisation ? "lastDay" : "from"] = fault })
            : CellLevels.Adjust(decision, facts);
    }

    private static OrganisationDecision DecideByKind(OrganisationAct act, OrganisationFacts facts)
    {
        if (act is FoundOrganisation founding)
            return Establish(founding, facts);
        if (facts.Directory.Find(act.Organisation) is not { } organisation)
            return Refuse("not-found", "Không tìm thấy tổ chức này.", "Organisation not found.");
        if (act is RestoreOrganisation restore)
            return OrganisationRestoration.Decide(restore, organisation, facts);
        if (organisation.Dissolved is { } ended && ended < facts.Today && act is not EditOrganisation { From: null })
            return Refuse(
                "ended",
                $"{organisation.Name} đã kết thúc hoạt động ngày {ended.Print()}.",
                $"{organisation.NameEn} ceased to operate on {ended.Print()}."
            );
        return act switch
        {
            EditOrganisation edit => Edit(edit, organisation, facts),
            MoveOrganisation move => Move(move, organisation, facts),
            EndOrganisation end => End(end, organisation, facts),
            _ => throw new InvalidOperationException($"There is no handler for {act.Name}."),
        };
    }

    /// <summary>
    /// Returns the next free code below an organisation, in the same pattern as the codes of its other children.
    /// </summary>
    public static string NextCode(OrganisationDirectory directory, OrganisationId parent, string type, DateOnly on)
    {
        var parentCode = directory.Get(parent).Code;
        var neighbours = directory
            .ChildrenAt(parent, on)
            .Select(directory.Get)
            .Where(organisation => organisation.Code.StartsWith(parentCode + ".", StringComparison.Ordinal))
            .ToArray();
        var sibling = neighbours.LastOrDefault(organisation => organisation.Types.RowAt(on)?.Value == type)
            ?? neighbours.LastOrDefault();
        var stem = sibling?.Code[..sibling.Code.LastIndexOf('.')]
            ?? (
                type == OrganisationTypes.Cell && parentCode.Count(letter => letter == '.') == 2
                    ? parentCode + ".000"
                    : parentCode
            );
        var usedCodes = directory.All.Select(organisation => organisation.Code).ToHashSet(StringComparer.Ordinal);
        for (var number = 1; ; number++)
            if (
                string.Create(CultureInfo.InvariantCulture, $"{stem}.{number:000}") is var code
                && !usedCodes.Contains(code)
            )
                return code;
    }

    private static OrganisationDecision Establish(FoundOrganisation founding, OrganisationFacts facts)
    {
        var errors = new Dictionary<string, Text>();
        var profile = NormalizeProfile(founding.Profile);
        if (facts.Directory.Find(founding.Parent) is not { } parent || !parent.Exists(facts.Today))
            errors.Add("parent", new("Đề nghị chọn tổ chức cấp trên.", "Choose the parent organisation."));
        else if (OrganisationTypes.IsCell(facts.Directory.TypeAt(parent.Id, facts.Today)))
            errors.Add("parent", CellCannotHaveChildren);
        else if (profile.Code.Length == 0 && OrganisationTypes.IsKnown(profile.Type))
            profile = profile with { Code = NextCode(facts.Directory, founding.Parent, profile.Type, facts.Today) };
        Validate(profile, default, facts, errors);
        if (founding.From > facts.Today)
            errors.Add("from", MemberActs.FutureDate("from", founding.From).Sentence);
        if (errors.Count > 0)
            return Refuse(errors);
        var created = Apply(
            profile,
            new Organisation(
                new OrganisationId(facts.Directory.All.Max(organisation => organisation.Id.Value) + 1),
                profile.Code,
                profile.Name,
                profile.NameEn,
                Dated.Since<OrganisationId?>(founding.Parent, founding.From),
                Dated.Since(profile.Type, founding.From),
                [
                    .. OrganisationProfile
                        .SplitFlags(profile.Flags)
                        .Select(flag => new Dated<string>(flag, founding.From)),
                ],
                profile.Area,
                founding.From
            )
        );
        created = created.WithBoard(BoardName.Find(profile), founding.From) with
        {
            ProvisionalCode = founding.HasProvisionalCode,
        };
        return new(
            null,
            [created],
            [],
            null,
            new(
                $"{OrganisationTypes.NameOf(profile.Type)}, {facts.Directory.NameOf(founding.Parent)}",
                $"{OrganisationTypes.LabelOf(profile.Type).En}, {facts.Directory.LabelOf(founding.Parent).En}"
            )
        );
    }

    private static OrganisationDecision Edit(EditOrganisation edit, Organisation organisation, OrganisationFacts facts)
    {
        var wanted = NormalizeProfile(edit.Wanted);
        var fields = OrganisationProperty.DifferingProperties(edit.Seen, wanted);
        if (fields.IsEmpty)
            return OrganisationDecision.Refuse(MemberActs.Unchanged);
        var current = OrganisationProfile.From(organisation, facts.Today);
        if (fields.FirstOrDefault(field => !Equals(field.Read(current), field.Read(edit.Seen))) is { } staleField)
            return Refuse(
                "changed-meanwhile",
                $"{staleField.Name.Vi} đã được người khác sửa thành “{staleField.Print(current).Vi}”. Đề nghị xem lại.",
                $"{staleField.Name.En} was changed to “{staleField.Print(current).En}” by another user. "
                    + "Review the change and try again."
            );
        var errors = new Dictionary<string, Text>();
        Validate(wanted, organisation.Id, facts, errors);
        if (edit.From is null && string.IsNullOrWhiteSpace(edit.Reason))
            errors.Add("reason", Refusal.ReasonMissing.Sentence);
        if (edit.From > facts.Today)
            errors.Add("from", MemberActs.FutureDate("from", edit.From.Value).Sentence);
        if (edit.From < organisation.Founded)
            errors.TryAdd("from", TreeCheck.DescribeFounding(organisation));
        var types = organisation.Types;
        var flags = organisation.Flags;
        if (fields.Any(field => field.Id == "type"))
        {
            if (organisation.Id == facts.Directory.Root)
                errors.TryAdd(
                    "type",
                    new(
                        "Đảng bộ tỉnh không đổi loại được.",
                        "The type of the provincial organisation cannot be changed."
                    )
                );
            else if (
                OrganisationTypes.IsCell(wanted.Type) && facts.Directory.ChildrenAt(organisation.Id, facts.Today).Any()
            )
                errors.TryAdd("type", CellCannotHaveChildren);
            else if (!OrganisationTypes.IsCell(wanted.Type) && facts.Members > 0)
                errors.TryAdd("type", MembersWithoutCell(facts.Members));
            types = SetDated(organisation.Types, wanted.Type, edit.From, facts.Today, errors);
        }
        if (fields.Any(field => field.Id == "flags"))
            flags = UpdateFlags(
                organisation.Flags,
                OrganisationProfile.SplitFlags(wanted.Flags),
                edit.From,
                organisation.Founded
            );
        if (edit.From is { } day && fields.Any(field => field.Id == "kind"))
        {
            if (day < organisation.KindSince)
                errors.TryAdd("from", ChangedSince(organisation.KindSince));
            flags = (organisation with { Flags = flags }).WithKind(wanted.Kind, day).Flags;
        }
        if (errors.Count > 0)
            return Refuse(errors);
        var edited = fields.Aggregate(current, (result, field) => field.Take(result, wanted));
        var after = Apply(edited, organisation) with { Types = types, Flags = flags };
        // a correction begins today too, so that earlier papers keep the board's name
        if (BoardName.Find(edited) != BoardName.Find(current))
            after = after.WithBoard(BoardName.Find(edited), edit.From ?? facts.Today);
        // signed papers keep the name under which they were signed
        if (after.Name != organisation.Name || after.NameEn != organisation.NameEn || after.Place != organisation.Place)
            after = after with
            {
                FormerNames = organisation.FormerNames.Add(
                    new(facts.Now, organisation.Name, organisation.NameEn, organisation.Place)
                ),
            };
        return new(
            null,
            [after],
            [],
            null,
            Changes.Join(fields.Select(field => field.DescribeChange(edit.Seen, wanted)))
        );
    }

    private static OrganisationDecision Move(MoveOrganisation move, Organisation organisation, OrganisationFacts facts)
    {
        var directory = facts.Directory;
        var errors = new Dictionary<string, Text>();
        if (organisation.Id == directory.Root)
            return Refuse(
                "root",
                "Đảng bộ tỉnh không trực thuộc tổ chức nào.",
                "The provincial organisation cannot have a parent."
            );
        if (directory.Find(move.Parent) is not { } parent || !parent.Exists(facts.Today))
            errors.Add("parent", new("Đề nghị chọn tổ chức cấp trên mới.", "Choose the new parent organisation."));
        else if (directory.IsWithin(parent.Id, organisation.Id, move.From))
            errors.Add(
                "parent",
                new(
                    $"{parent.Name} nằm trong chính {organisation.Name}.",
                    $"{parent.NameEn} is itself part of {organisation.NameEn}."
                )
            );
        else if (OrganisationTypes.IsCell(directory.TypeAt(parent.Id, move.From)))
            errors.Add("parent", CellCannotHaveChildren);
        else if (directory.ParentAt(organisation.Id, move.From) == parent.Id)
            errors.Add(
                "parent",
                new(
                    $"{organisation.Name} đang trực thuộc {parent.Name}.",
                    $"{organisation.NameEn} already reports to {parent.NameEn}."
                )
            );
        if (move.From > facts.Today)
            errors.TryAdd("from", MemberActs.FutureDate("from", move.From).Sentence);
        var parents =
            errors.Count > 0
                ? organisation.Parents
                : SetDated(organisation.Parents, move.Parent, move.From, facts.Today, errors);
        return errors.Count > 0
            ? Refuse(errors)
            : new(
                null,
                [organisation with { Parents = parents }],
                [],
                null,
                Changes.Describe(
                    new("Trực thuộc", "Reports to"),
                    directory.LabelOf(directory.ParentAt(organisation.Id, facts.Today)!.Value),
                    directory.LabelOf(move.Parent)
                )
            );
    }

    private static OrganisationDecision End(EndOrganisation end, Organisation organisation, OrganisationFacts facts)
    {
        var directory = facts.Directory;
        var errors = new Dictionary<string, Text>();
        if (organisation.Id == directory.Root)
            return Refuse(
                "root",
                "Đảng bộ tỉnh không giải thể ở đây được.",
                "The provincial organisation cannot be dissolved here."
            );
        if (end.LastDay > facts.Today)
            errors.Add("lastDay", MemberActs.FutureDate("lastDay", end.LastDay).Sentence);
        if (end.LastDay < organisation.Founded)
            errors.TryAdd("lastDay", TreeCheck.DescribeFounding(organisation));
        ImmutableArray<OrganisationId> below = [.. directory.ChildrenAt(organisation.Id, facts.Today)];
        var isCell = OrganisationTypes.IsCell(directory.TypeAt(organisation.Id, facts.Today));
        Organisation? into = null;
        if (end.Into is { } id)
        {
            into = directory.Find(id);
            if (into is null || !into.Exists(facts.Today))
                errors.Add("into", new("Đề nghị chọn tổ chức nhận.", "Choose the receiving organisation."));
            else if (directory.IsWithin(into.Id, organisation.Id, facts.Today))
                errors.Add(
                    "into",
                    new(
                        $"{into.Name} nằm trong chính {organisation.Name}.",
                        $"{into.NameEn} is itself part of {organisation.NameEn}."
                    )
                );
            else if (end.LastDay.DayNumber + 1 < into.Founded.DayNumber)
                errors.TryAdd("lastDay", TreeCheck.DescribeFounding(into));
            else if (into.Dissolved is not null)
                errors.Add("into", TreeCheck.DescribeEnd(into));
            else if (isCell != OrganisationTypes.IsCell(directory.TypeAt(into.Id, facts.Today)))
                errors.Add(
                    "into",
                    isCell
                        ? new("Chi bộ chỉ sáp nhập được vào một chi bộ.", "A cell can only be merged into a cell.")
                        : CellCannotHaveChildren
                );
        }
        else if (facts.Members > 0)
            errors.TryAdd("members", MembersWithoutCell(facts.Members));
        else if (facts.OpenCases + facts.People > 0)
            errors.TryAdd(
                "into",
                new(
                    $"Còn {facts.OpenCases} hồ sơ đang mở và {facts.People} quần chúng trong danh sách; đề nghị chọn chi bộ nhận.",
                    $"It still has {Plural.Format(facts.OpenCases, "open case")} and "
                        + $"{Plural.Format(facts.People, "non-member")} on its lists. Choose a cell to take them over."
                )
            );
        else if (below.Length > 0)
            errors.TryAdd(
                "into",
                new(
                    $"Còn {below.Length} tổ chức trực thuộc chưa có cấp trên mới.",
                    $"{Plural.Format(below.Length, "subordinate organisation still needs", "subordinate organisations still need")} "
                        + "a new parent."
                )
            );
        if (errors.Count > 0)
            return Refuse(errors);

        return Dissolve(end, organisation, into, facts);
    }

    /// <summary>Ends the organisation and its posts. Its children, and the posts to keep, move to its successor.</summary>
    private static OrganisationDecision Dissolve(
        EndOrganisation end,
        Organisation organisation,
        Organisation? into,
        OrganisationFacts facts
    )
    {
        var directory = facts.Directory;
        var errors = new Dictionary<string, Text>();
        var from = end.LastDay.AddDays(1);
        var isCell = OrganisationTypes.IsCell(directory.TypeAt(organisation.Id, facts.Today));
        var organisations = ImmutableArray.CreateBuilder<Organisation>();
        organisations.Add(organisation with { Dissolved = end.LastDay, Successor = into?.Id });
        foreach (var child in directory.ChildrenAt(organisation.Id, facts.Today).Select(directory.Get))
            organisations.Add(child with { Parents = SetDated(child.Parents, into!.Id, from, facts.Today, errors) });
        if (errors.Count > 0)
            return Refuse(errors);
        var posts = ImmutableArray.CreateBuilder<Position>();
        var lastPostId = directory.AllPosts.Select(post => post.Id).DefaultIfEmpty().Max();
        foreach (
            var post in directory
                .AllPosts.Where(post => post.Organisation == organisation.Id && post.IsOpenAt(from))
                .OrderBy(post => post.Id)
        )
        {
            posts.Add(post.EndedBefore(from));
            if (
                into is not null
                && !end.Keep.IsDefaultOrEmpty
                && end.Keep.Contains(post.Id)
                && directory.Roles.ListForType(directory.TypeAt(into.Id, facts.Today)).Contains(post.Role)
            )
                posts.Add(
                    post with
                    {
                        Id = ++lastPostId,
                        Organisation = into.Id,
                        From = from > post.From ? from : post.From,
                    }
                );
        }
        return new(
            null,
            organisations.ToImmutable(),
            posts.ToImmutable(),
            isCell ? into?.Id : null,
            into is null
                ? new($"Ngày cuối {end.LastDay.Print()}", $"Last day {end.LastDay.Print()}")
                : new(
                    $"Vào {into.Name}, ngày cuối {end.LastDay.Print()}",
                    $"Merged into {into.NameEn}, last day {end.LastDay.Print()}"
                )
        );
    }

    private static OrganisationProfile NormalizeProfile(OrganisationProfile typed)
    {
        string? TidyOrNull(string? text) => MemberActs.NormalizeName(text) is { Length: > 0 } word ? word : null;
        var name = MemberActs.NormalizeName(typed.Name);
        return typed with
        {
            Name = name,
            NameEn = TidyOrNull(typed.NameEn) ?? name,
            Code = AddDotsToCode(typed.Code),
            Place = TidyOrNull(typed.Place),
            Symbol = TidyOrNull(typed.Symbol),
            Board = TidyOrNull(typed.Board),
            BoardSymbol = TidyOrNull(typed.BoardSymbol),
            Kind = TidyOrNull(typed.Kind),
            Area = TidyOrNull(typed.Area),
        };
    }

    /// <summary>Adds the dots to a code that was typed without them. The groups have 2, 3, 3, 3 and 3 digits.</summary>
    private static string AddDotsToCode(string? code)
    {
        var bare = string.Concat((code ?? "").Where(letter => !char.IsWhiteSpace(letter)));
        return bare.Length is 5 or 8 or 11 or 14 && bare.All(char.IsAsciiDigit)
            ? bare[..2] + string.Concat(bare[2..].Chunk(3).Select(part => "." + new string(part)))
            : bare;
    }

    private static void Validate(
        OrganisationProfile profile,
        OrganisationId ownId,
        OrganisationFacts facts,
        Dictionary<string, Text> errors
    )
    {
        if (profile.Name.Length is 0 or > 300)
            errors.TryAdd(
                "name",
                profile.Name.Length == 0
                    ? new("Đề nghị nhập tên tổ chức.", "Enter a name.")
                    : new("Tên quá dài.", "The name is too long.")
            );
        if (
            !OrganisationTypes.IsKnown(profile.Type)
            || profile.Type == OrganisationTypes.Province && ownId != facts.Directory.Root
        )
            errors.TryAdd("type", new("Đề nghị chọn loại tổ chức.", "Choose the type."));
        if (profile.Kind is { } kind && !OrganisationKinds.IsKnown(kind))
            errors.TryAdd("kind", new("Đề nghị chọn loại hình trong danh sách.", "Choose a sector from the list."));
        if (profile.Area is { } area && !OrganisationAreas.IsKnown(area))
            errors.TryAdd("area", new("Đề nghị chọn khu vực trong danh sách.", "Choose the area from the list."));
        if (BoardName.Find(profile)?.Validate(profile.Symbol) is var (field, sentence))
            errors.TryAdd(field, sentence);
        if (!CodePattern().IsMatch(profile.Code))
            errors.TryAdd(
                "code",
                new(
                    "Mã gồm chữ số, chữ cái và dấu chấm, ví dụ 52.201.001.",
                    "Use only digits, letters and dots, e.g. 52.201.001."
                )
            );
        else if (
            facts.Directory.All.FirstOrDefault(organisation =>
                organisation.Id != ownId && organisation.Code == profile.Code
            ) is
            { } other
        )
            errors.TryAdd(
                "code",
                new(
                    $"Mã {profile.Code} đã dùng cho {other.Name}.",
                    $"{other.NameEn} already uses the code {profile.Code}."
                )
            );
    }

    private static Organisation Apply(OrganisationProfile profile, Organisation organisation) =>
        organisation with
        {
            Name = profile.Name,
            NameEn = profile.NameEn,
            Code = profile.Code,
            Kind = profile.Kind,
            Area = profile.Area,
            Place = profile.Place,
            Symbol = profile.Symbol,
            Term = profile.Term,
            ProvisionalCode = organisation.ProvisionalCode && organisation.Code == profile.Code,
        };

    /// <summary>Changes a dated value from a day on. Without a day, corrects the row that covers today.</summary>
    private static ImmutableArray<Dated<T>> SetDated<T>(
        ImmutableArray<Dated<T>> rows,
        T value,
        DateOnly? from,
        DateOnly today,
        Dictionary<string, Text> errors
    )
    {
        if (from is not { } day)
            return rows.RowAt(today) is { } current ? rows.Replace(current, current with { Value = value }) : rows;
        if (rows.Any(row => row.From > day))
        {
            var later = rows.Max(row => row.From);
            errors.TryAdd("from", ChangedSince(later));
            return rows;
        }
        return
        [
            .. rows.Where(row => row.From != day)
                .Select(row => row.Covers(day) ? row with { To = day.AddDays(-1) } : row),
            new(value, day),
        ];
    }

    private static ImmutableArray<Dated<string>> UpdateFlags(
        ImmutableArray<Dated<string>> rows,
        ImmutableArray<string> wanted,
        DateOnly? from,
        DateOnly founded
    ) =>
        [
            // a flag that was wrong from the start gets an end before its first day
            .. rows.Select(row =>
                row.To is null && Organisation.IsOrdinaryFlag(row) && !wanted.Contains(row.Value)
                    ? row with
                    {
                        To = (from is { } day && day > row.From ? day : row.From).AddDays(-1),
                    }
                    : row
            ),
            .. wanted
                .Where(flag => !rows.Any(row => row.Value == flag && row.To is null))
                .Select(flag => new Dated<string>(flag, from ?? founded)),
        ];

    private static Text ChangedSince(DateOnly day) =>
        new(
            $"Đã ghi một thay đổi từ {day.Print()}; đề nghị chọn ngày từ đó trở đi.",
            $"A change is already recorded from {day.Print()}. Choose that date or a later one."
        );

    private static readonly Text CellCannotHaveChildren = new(
        "Chi bộ không có tổ chức trực thuộc.",
        "A cell cannot have subordinate organisations."
    );

    internal static Text MembersWithoutCell(int members) =>
        new(
            $"Còn {members} đảng viên chưa có nơi sinh hoạt mới.",
            $"{Plural.Format(members, "member still needs", "members still need")} a new cell."
        );

    private static OrganisationDecision Refuse(string code, string vi, string en) =>
        OrganisationDecision.Refuse(new(code, vi, en));

    private static OrganisationDecision Refuse(Dictionary<string, Text> errors) =>
        OrganisationDecision.Refuse(MemberActs.Invalid(errors));

    [GeneratedRegex(@"^[\p{L}0-9][\p{L}0-9.\-]{0,39}$")]
    private static partial Regex CodePattern();
}
