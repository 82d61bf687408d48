using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// The releases up to 63b3e9ef worded some merge fields differently. Their templates need those words, so this class puts them back.
/// Never change what it writes.
/// </summary>
/// <param name="state">the case as it was when the paper was made</param>
internal sealed class EarlierMergeFields(string edition, CasePaper paper, CaseState state, ViewContext context)
{
    private const string FirstRelease = "df71c08";

    private OrganisationDirectory Organisations => context.Organisations;

    private bool IsFirstRelease => edition == FirstRelease;

    public static bool AppliesTo(string edition) => edition is FirstRelease or "eaf2203" or "cef9949" or "93c5717f";

    public (string Post, Holder? Holder) Signer()
    {
        var role = paper.Definition.Signs ?? HeadOfIssuer();
        var holder = Organisations
            .Holders(role, paper.Issuer, paper.Date)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == paper.Issuer);
        var post = (holder?.Role ?? role) switch
        {
            Roles.CellSecretary or Roles.CommitteeSecretary => "BÍ THƯ",
            Roles.CellDeputy or Roles.StandingDeputySecretary => "PHÓ BÍ THƯ",
            Roles.InspectionHead => "CHỦ NHIỆM",
            var other => Organisations.Roles.NameOf(other).ToUpperInvariant(),
        };
        return (post, holder);
    }

    /// <param name="mergeFields">the merge fields of today, which are changed in place</param>
    /// <param name="rows">the cases that the paper lists</param>
    public void Restore(
        Dictionary<string, object?> mergeFields,
        MergeFieldBuilder builder,
        Definition definition,
        ImmutableArray<ListedCase> rows
    )
    {
        mergeFields["grounds"] = Grounds(builder);
        RestorePaper(Group(mergeFields, "paper")!, builder.Head);
        RestoreSteps(mergeFields, state, definition);
        if (IsFirstRelease)
            Group(mergeFields, "subject")!["name"] = state.Subject.Name;
        foreach (var (row, listed) in builder.List.Zip(rows))
        {
            RestoreSteps(row, listed.State, listed.Definition);
            RestoreGrade(row, listed);
        }
        mergeFields["totals"] = Totals(builder.List);
    }

    private List<string> Grounds(MergeFieldBuilder builder)
    {
        var cited = builder.Grounds().Select(ground => ground.Cited).OfType<string>().Distinct().ToList();
        return IsFirstRelease ? cited : cited.FindAll(text => !IsCitedWithArticle(text));

        bool IsCitedWithArticle(string text) =>
            cited.Exists(other => other.StartsWith($"{text}, ", StringComparison.Ordinal));
    }

    private void RestorePaper(Dictionary<string, object?> mergeFields, PaperHead head)
    {
        var committee = CommitteeNames.GetName(NameOf(paper.Issuer));
        Set(mergeFields, "series", paper.Definition.Series);
        Set(mergeFields, "above", head.Above?.ToUpperInvariant());
        mergeFields["issuer"] = committee.ToUpperInvariant();
        mergeFields["issuerName"] = committee;
        mergeFields["body"] = OnBehalfLine();
    }

    private void RestoreSteps(Dictionary<string, object?> mergeFields, CaseState @case, Definition definition)
    {
        foreach (var (id, visit) in @case.Written)
        {
            if (
                Group(mergeFields, id) is not { } fields
                || definition.Nodes.GetValueOrDefault(id) is not HumanStep step
            )
                continue;
            if (Group(fields, "paper") is { } issued)
                issued["date"] = LongDay(@case.Papers.Last(other => other.Step == id).Date);
            if (visit.Vote is { } vote)
                RestoreVote(Group(fields, "vote")!, vote);
            if (visit.Found is { } record)
                RestoreRecord(fields, step, record);
        }
    }

    private void RestoreVote(Dictionary<string, object?> mergeFields, VoteRecord vote)
    {
        Set(mergeFields, "words", vote.Vi);
        Set(mergeFields, "threshold", RuleInWords(vote.Rule));
        Set(mergeFields, "quorum", RuleInWords(vote.Quorum));
        if (IsFirstRelease && vote.Organisation is { } voting)
            mergeFields["organisation"] = NameOf(voting);
    }

    /// <summary>A step's results were printed as they are recorded, with their calculation.</summary>
    private static void RestoreRecord(Dictionary<string, object?> mergeFields, HumanStep step, JsonElement record)
    {
        foreach (var path in step.Paths.Where(path => path.Type is RecordPath.Text or RecordPath.Number))
            if (mergeFields.ContainsKey(path.Path) && step.Field(path.Path) is null)
                Set(mergeFields, path.Path, Value.GetValue(record, path.Path).Print());
    }

    private static void RestoreGrade(Dictionary<string, object?> row, ListedCase listed)
    {
        var graded = listed
            .State.Written.Where(visit => !visit.Value.Lapsed && GradeOf(visit.Value).Length > 0)
            .OrderByDescending(visit => visit.Value.At.Milliseconds)
            .ToList();
        row["grade"] = graded.Select(visit => GradeOf(visit.Value)).FirstOrDefault();
        if (listed.State.Subject.Person is not null)
            return;
        var isOwnBallot = graded.Count == 0 || graded.Exists(visit => visit.Key == listed.Step);
        var ballot = listed.Definition.Nodes.GetValueOrDefault(isOwnBallot ? listed.Step : graded[0].Key);
        row["name"] = $"{row["cell"]}: {ballot?.Label.Vi}";
    }

    private static List<Dictionary<string, object?>> Totals(IReadOnlyList<Dictionary<string, object?>> rows) =>
        [
            .. rows.Select(row => row["grade"])
                .OfType<string>()
                .CountBy(grade => grade)
                .OrderByDescending(total => total.Value)
                .Select(total => new Dictionary<string, object?>
                {
                    ["grade"] = total.Key,
                    ["count"] = total.Value,
                    ["share"] = Percent.Format(total.Value, rows.Count),
                }),
        ];

    private string OnBehalfLine()
    {
        if (IsOfCell)
            return "T/M CHI BỘ";
        var body = LastVotingBody switch
        {
            Bodies.InspectionCommission => "ỦY BAN KIỂM TRA",
            Bodies.FullCommittee => paper.Issuer == Organisations.Root ? "TỈNH ỦY" : "ĐẢNG ỦY",
            Bodies.PermanentMembers => "THƯỜNG TRỰC",
            _ => "BAN THƯỜNG VỤ",
        };
        return $"{(paper.Definition.Signs is null ? "T/M" : "T/L")} {body}";
    }

    private string HeadOfIssuer()
    {
        if (IsOfCell)
            return Roles.CellSecretary;
        return LastVotingBody == Bodies.InspectionCommission ? Roles.InspectionHead : Roles.CommitteeSecretary;
    }

    /// <summary>The body of the issuer that voted last in the case.</summary>
    private string? LastVotingBody =>
        state
            .Visits.Values.OrderBy(visit => visit.Number)
            .Select(visit => visit.Body)
            .LastOrDefault(body => body?.Organisation == paper.Issuer)
            ?.Body;

    private bool IsOfCell =>
        Organisations.Find(paper.Issuer) is not null
        && OrganisationTypes.IsCell(Organisations.TypeAt(paper.Issuer, paper.Date));

    private string? RuleInWords(string ruleVersion) =>
        IsFirstRelease ? context.Rules.Find(ruleVersion)?.ViWithSource : context.Rules.Find(ruleVersion)?.Cited.Vi;

    private string NameOf(OrganisationId id) =>
        Organisations.Find(id)?.WithNameAt(context.Now).Name ?? Organisations.NameOf(id);

    private static string GradeOf(Visit visit) =>
        visit.Found is { } found ? Value.GetValue(found, "gradeName").Print() : "";

    private static string LongDay(DateOnly day) =>
        day.ToString(
            day.Month < 3 ? "'ngày' dd 'tháng' MM 'năm' yyyy" : "'ngày' dd 'tháng' M 'năm' yyyy",
            CultureInfo.InvariantCulture
        );

    private static Dictionary<string, object?>? Group(Dictionary<string, object?> mergeFields, string name) =>
        mergeFields.GetValueOrDefault(name) as Dictionary<string, object?>;

    /// <summary>An empty value is left out, so that the paper shows a dotted line.</summary>
    private static void Set(Dictionary<string, object?> mergeFields, string name, string? value)
    {
        if (string.IsNullOrEmpty(value))
            mergeFields.Remove(name);
        else
            mergeFields[name] = value;
    }
}
