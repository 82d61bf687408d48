using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Reads the input that edits the register, from a page or from the API. A field that is not given is unchanged. An empty field is cleared.
/// </summary>
/// <param name="valueOf">the value of a field: null when it is not given</param>
/// <param name="names">the names of the given fields, including the office's custom columns</param>
public sealed partial class RegisterForm(Func<string, string?> valueOf, IEnumerable<string>? names = null)
{
    /// <summary>The names of the two fields with which a page adds a custom column.</summary>
    public const string NewTitle = "newTitle",
        NewValue = "newValue";

    private readonly SortedDictionary<string, ImmutableArray<Text>> errors = new(StringComparer.Ordinal);

    /// <summary>The errors in the input. Read this after building the act.</summary>
    public Refusal? Refusal =>
        errors.Count == 0
            ? null
            : Procedures.Running.Refusal.Invalid(errors.ToImmutableSortedDictionary(StringComparer.Ordinal));

    /// <param name="act">
    /// add, correct, propose (what somebody else is to correct), change, move, recognise, end, report-death,
    /// redate-end, undo-end, redate-move, undo-move, join, remove or undo-removal
    /// </param>
    /// <param name="current">the current record; an empty record for a new person</param>
    public MemberAct? Member(string act, MemberRecord current, DateOnly today) =>
        act switch
        {
            "add" => new AddMember(ReadMemberRecord(current), ReadDate("from") ?? today, ReadFlag("another") ?? false),
            "correct" or "propose" => new EditMember(
                current,
                ReadMemberRecord(current),
                null,
                Reason: ReadText("reason")
            ),
            "change" => new EditMember(current, ReadMemberRecord(current), RequireDate("from"), Paper),
            "move" => new MoveMember(current.Id, Organisation("to") ?? default, RequireDate("from"), Paper),
            "recognise" => new RecogniseMember(current.Id, ReadDate("from") ?? current.ProbationEnd ?? today, Paper),
            "end" => new EndMember(current.Id, ReadText("state") ?? "", RequireDate("from"), Paper),
            "report-death" => new EndMember(current.Id, MemberStates.Deceased, RequireDate("from")),
            "redate-end" => new AmendMember(current.Id, MemberEvent.End, RequireDate("from"), ReadText("reason")),
            "undo-end" => new AmendMember(current.Id, MemberEvent.End, null, ReadText("reason")),
            "redate-move" => new AmendMember(current.Id, MemberEvent.Move, RequireDate("from"), ReadText("reason")),
            "undo-move" => new AmendMember(current.Id, MemberEvent.Move, null, ReadText("reason")),
            "undo-removal" => new AmendMember(current.Id, MemberEvent.Removal, null, ReadText("reason")),
            "join" => new RemoveMember(current.Id, new PersonId(ReadNumber("sameAs") ?? 0), ReadText("reason")),
            "remove" => new RemoveMember(current.Id, null, ReadText("reason")),
            _ => null,
        };

    /// <param name="act">add, correct, change, move, end or restore</param>
    public OrganisationAct? Organisation(string act, OrganisationId id, OrganisationProfile current, DateOnly today) =>
        act switch
        {
            "add" => new FoundOrganisation(
                ReadProfile(current),
                Organisation("parent") ?? default,
                ReadDate("from") ?? today,
                Paper
            ),
            "correct" => new EditOrganisation(id, current, ReadProfile(current), null, Reason: ReadText("reason")),
            "change" => new EditOrganisation(id, current, ReadProfile(current), RequireDate("from"), Paper),
            "move" => new MoveOrganisation(id, Organisation("parent") ?? default, RequireDate("from"), Paper),
            "restore" => new RestoreOrganisation(id, ReadText("reason")),
            "end" => new EndOrganisation(
                id,
                RequireDate("lastDay"),
                Organisation("into"),
                [
                    .. (ReadText("keep") ?? "")
                        .Split(',', StringSplitOptions.RemoveEmptyEntries)
                        .Select(post => int.TryParse(post, out var number) ? number : 0),
                ],
                Paper
            ),
            _ => null,
        };

    private PaperMark? Paper =>
        (ReadText("paperNumber"), ReadDate("paperDate")) switch
        {
            (null, null) => null,
            var (number, date) => new(number ?? "", date),
        };

    private MemberRecord ReadMemberRecord(MemberRecord current)
    {
        var born = ReadPartialDate("birthDate", current.Born);
        var joined = ReadPartialDate("joinDate", current.Joined);
        return current with
        {
            Name = valueOf("name") ?? current.Name,
            Sex = valueOf("sex") ?? current.Sex,
            Ethnicity = valueOf("ethnicity") ?? current.Ethnicity,
            State = ReadText("state") ?? current.State,
            Cell = Organisation("cell") ?? current.Cell,
            BirthDate = born?.First,
            BirthKnown = born?.Part ?? KnownPart.Day,
            JoinDate = joined?.First,
            JoinKnown = joined?.Part ?? KnownPart.Day,
            DecisionDate = ReadDate("decisionDate", current.DecisionDate),
            ProbationEnd = ReadDate("probationEnd", current.ProbationEnd),
            OfficialDate = ReadDate("officialDate", current.OfficialDate),
            VotingFrom = ReadDate("votingFrom", current.VotingFrom),
            MemberNumber = ReadText("memberNumber", current.MemberNumber),
            AdmissionDecisionNo = ReadText("admissionDecisionNo", current.AdmissionDecisionNo),
            RecognitionDecisionNo = ReadText("recognitionDecisionNo", current.RecognitionDecisionNo),
            Exempt = ReadFlag("exempt") ?? current.Exempt,
            Suspended = ReadFlag("suspended") ?? current.Suspended,
            TemporaryElsewhere = ReadFlag("temporaryElsewhere") ?? current.TemporaryElsewhere,
            TemporaryHere = ReadFlag("temporaryHere") ?? current.TemporaryHere,
            TransferPending = ReadFlag("transferPending") ?? current.TransferPending,
            Overseas = ReadFlag("overseas") ?? current.Overseas,
            Details = ReadDetails(current.Details),
        };
    }

    private DetailValues ReadDetails(DetailValues current)
    {
        var details = current;
        foreach (var id in (names ?? []).Where(MemberDetails.IsDetail))
            if (valueOf(id) is { } value)
                Set(id, id, value);
        var title = ReadText(NewTitle);
        var newValue = ReadText(NewValue);
        if (newValue is not null)
            Set(NewTitle, MemberDetails.CustomPrefix + title, newValue);
        else if (title is not null)
            errors[NewValue] = [new("Đề nghị nhập nội dung của cột mới.", "Enter a value for the new column.")];
        return details;

        void Set(string field, string id, string value)
        {
            if (MemberDetails.IsCustom(id))
                id = MemberDetails.CustomPrefix + MemberActs.NormalizeName(MemberDetails.LabelOf(id).Vi);
            var isAdded = current[id] is null && !string.IsNullOrWhiteSpace(value);
            if (isAdded && MemberDetails.IsCustom(id) && ValidateColumnTitle(MemberDetails.LabelOf(id).Vi) is { } fault)
                errors[field] = [fault];
            else
                details = details.With(id, value.Normalize());
        }
    }

    /// <summary>
    /// The title must be new: otherwise an export would have two columns that an import reads as the same field.
    /// </summary>
    private static Text? ValidateColumnTitle(string title)
    {
        if (title.Length == 0)
            return new("Đề nghị nhập tên cột.", "Enter the column’s title.");
        var taken = SampleFiles
            .Members.Select(column => column.Title)
            .Concat(MemberDetails.Known.SelectMany(detail => detail.OtherTitles));
        return taken.Select(CellText.Key).Contains(CellText.Key(title))
            ? new(
                $"Sổ đã có mục cho “{title}”. Đề nghị đặt tên khác.",
                $"The register already has a field for “{title}”. Choose another title."
            )
            : null;
    }

    private OrganisationProfile ReadProfile(OrganisationProfile current) =>
        current with
        {
            Name = valueOf("name") ?? current.Name,
            NameEn = valueOf("nameEn") ?? current.NameEn,
            Code = valueOf("code") ?? current.Code,
            Type = ReadText("type") ?? current.Type,
            Kind = ReadText("kind", current.Kind),
            Area = ReadText("area", current.Area),
            Flags = ReadOrganisationFlags(current.Flags),
            Place = ReadText("place", current.Place),
            Symbol = ReadText("symbol", current.Symbol),
            Board = ReadText("board", current.Board),
            BoardSymbol = ReadText("boardSymbol", current.BoardSymbol),
            Term = ReadTerm(current),
        };

    private CommitteeTerm? ReadTerm(OrganisationProfile current)
    {
        if (valueOf("termName") is null && valueOf("termFrom") is null)
            return current.Term;
        if (ReadDate("termFrom", current.Term?.From) is not { } from)
            return null;
        return new(from, ReadText("termName", current.Term?.Name) ?? from.Year.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Reads the flags either from one list or from a checkbox for each.</summary>
    private string ReadOrganisationFlags(string current) =>
        valueOf("flags") is { } all
            ? OrganisationProfile.JoinFlags(OrganisationProfile.SplitFlags(all))
            : OrganisationProfile.JoinFlags(
                OrganisationFlags
                    .All.Union(OrganisationProfile.SplitFlags(current))
                    .Where(flag =>
                        ReadFlag(FlagFieldPrefix + flag) ?? OrganisationProfile.SplitFlags(current).Contains(flag)
                    )
            );

    /// <summary>The prefix of the name of a flag's checkbox.</summary>
    public const string FlagFieldPrefix = "flag-";

    private string? ReadText(string field, string? fallback = null)
    {
        if (valueOf(field) is not { } text)
            return fallback;
        return text.TrimOrNull();
    }

    private bool? ReadFlag(string field) => valueOf(field) is { } text ? text.Trim() is "true" or "yes" or "on" : null;

    private OrganisationId? Organisation(string field) => ReadNumber(field) is { } id ? new OrganisationId(id) : null;

    private int? ReadNumber(string field) =>
        int.TryParse(ReadText(field), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private DateOnly? ReadDate(string field, DateOnly? fallback = null)
    {
        if (ReadText(field) is not { } text)
            return valueOf(field) is null ? fallback : null;
        if (TypedDay.Read(text) is { } date)
            return date;
        errors[field] = [new("Đề nghị nhập ngày, ví dụ 05/02/2026.", "Enter a date, such as 05/02/2026.")];
        return fallback;
    }

    private DateOnly RequireDate(string field)
    {
        if (ReadDate(field) is { } date)
            return date;
        errors[field] = [new("Đề nghị nhập ngày, ví dụ 05/02/2026.", "Enter a date, such as 05/02/2026.")];
        return default;
    }

    private KnownDay? ReadPartialDate(string field, KnownDay? fallback)
    {
        if (ReadText(field) is not { } text)
            return valueOf(field) is null ? fallback : null;
        if (TypedDay.Read(text) is { } date)
            return new(date);
        if (MonthOrYear().Match(text) is { Success: true } part)
        {
            var year = int.Parse(part.Groups[2].Value, CultureInfo.InvariantCulture);
            var hasMonth = part.Groups[1].Length > 0;
            var month = hasMonth ? int.Parse(part.Groups[1].Value, CultureInfo.InvariantCulture) : 1;
            if (year > 0 && month is >= 1 and <= 12)
                return new(new(year, month, 1), hasMonth ? KnownPart.Month : KnownPart.Year);
        }
        errors[field] =
        [
            new(
                $"{text} không phải là ngày. Đề nghị nhập như 25/09/1961; chỉ biết tháng hoặc năm thì nhập 9/1961 hoặc 1961.",
                $"{text} is not a valid date. Use the format 25/09/1961, or 9/1961 or 1961 if you only know "
                    + "the month or year."
            ),
        ];
        return fallback;
    }

    [GeneratedRegex(@"^(?:([0-9]{1,2})[/.\-])?([0-9]{4})$")]
    private static partial Regex MonthOrYear();
}
