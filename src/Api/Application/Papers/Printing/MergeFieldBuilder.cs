using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Builds the merge fields of a paper (<see cref="PaperWords"/>), in Vietnamese and as of the entry that made it. Unknown values are left
/// out, so that the paper has a blank there.
/// </summary>
/// <param name="state">the case as it was at that time: visits, subject, organisation</param>
/// <param name="people">names of members who hold no post</param>
public sealed class MergeFieldBuilder(
    CasePaper paper,
    CaseState state,
    CaseEntry entry,
    Definition definition,
    ViewContext context,
    IReadOnlyDictionary<PersonId, string> people,
    Citations citations
)
{
    private readonly Dictionary<string, object?> root = [];

    public PaperSignature Signature
    {
        get => field ??= SignatureByPosts();
        set;
    }

    public PaperHead Head
    {
        get => field ??= new(ParentName(paper.Issuer), PlaceName(paper.Issuer)) { Addressees = AddresseesByTree() };
        set;
    }

    /// <summary>The rows of a paper that lists many cases.</summary>
    public IReadOnlyList<Dictionary<string, object?>> List { get; init; } = [];

    /// <summary>The earlier list whose void rows this one replaces.</summary>
    public CasePaper? Amended { get; init; }

    /// <summary>The subjects that have no row on the paper, with the reasons.</summary>
    public IReadOnlyList<(string Name, string Reason)> Missing { get; init; } = [];

    /// <summary>The comment given with each step's outcome, by step.</summary>
    public IReadOnlyDictionary<string, string> Comments { get; init; } = new Dictionary<string, string>();

    /// <summary>How the votes that were taken in writing were asked for, by step.</summary>
    public IReadOnlyDictionary<string, WrittenVoteRequest> WrittenVotes { get; init; } =
        new Dictionary<string, WrittenVoteRequest>();

    /// <summary>Each group's use of its quota for a grade, as sentences.</summary>
    public IReadOnlyList<string> Quotas { get; init; } = [];

    /// <summary>The row of the competence table that fits the case; null: none does.</summary>
    public Competence? Competence { get; init; }

    /// <summary>The revision of the edition that prints the paper.</summary>
    public MergeFieldRevision Revision { get; init; } = MergeFieldRevision.Namesakes;

    /// <summary>The people on a paper that lists many cases.</summary>
    public IReadOnlyList<PersonId> Listed { get; init; } = state.Subject.Person is { } subject ? [subject] : [];

    /// <summary>The case's numbered papers, each with the series of its book.</summary>
    public IReadOnlyList<PaperIssued> Issued { get; init; } = [];

    /// <summary>Distinguishes people with the same name among those whom the forms name.</summary>
    public DistinctNames Namesakes { get; init; } = DistinctNames.None;

    /// <summary>Whether the template prints the subject's date of birth.</summary>
    public bool GivesBirthDate { get; init; }

    private bool MarksAllNamesakes => Revision >= MergeFieldRevision.Namesakes;

    private bool RoundsShares => Revision >= MergeFieldRevision.Namesakes;

    private string CaseName =>
        Revision >= MergeFieldRevision.Namesakes ? state.Name : (state with { Title = null }).Name;

    private bool HasOneIdentity => Revision >= MergeFieldRevision.OneIdentity;

    private PaperSigner Signer =>
        new(paper, state, context.Organisations)
        {
            Competence = Competence,
            IsOfFirstRevision = Revision == MergeFieldRevision.First,
            HasOneIdentity = HasOneIdentity,
            Concerned = HasOneIdentity
                ? PaperIdentity.ConcernedBy(paper.Definition, state, Listed)
                : ImmutableHashSet<PersonId>.Empty,
        };

    /// <summary>Prints the paper with its <see cref="BlankMarks"/>.</summary>
    internal string PrintMarked(TemplateSet templates, Dictionary<string, object?> mergeFields)
    {
        var printed = templates.PrintMarked(paper.Definition.Template, mergeFields);
        if (!HasOneIdentity)
            return printed;
        printed = PaperParties.WithoutAddressee(printed, BodyName(Signer));
        return paper.Definition.List || state.Subject.Person is not { } concerned
            ? printed
            : PaperParties.WithoutSigner(printed, DistinctName(concerned), FieldsThatName(concerned));
    }

    /// <summary>Returns the ids of the fields and columns in which somebody has chosen this person.</summary>
    private HashSet<string> FieldsThatName(PersonId person)
    {
        var chosen =
            from step in state.Written
            from field in FieldsAt(step.Key)
            where field.Prefill is not PathTerm { Path: "subject.person" }
            where FormMembers.ListIds([field], step.Value.Data).Contains(person)
            from id in field.Fields.Select(column => column.Id).Append(field.Id)
            select id;
        var ids = chosen.ToHashSet();
        // minutes have a merge field of their own for this one
        if (ids.Contains(VoteSheetFields.MinutesTaker))
            ids.Add("taker");
        return ids;
    }

    public Dictionary<string, object?> Build()
    {
        foreach (var (step, visit) in state.Written)
        {
            var mergeFields = BuildVisit(step, visit);
            // a form field named "comment" takes precedence
            if (Comments.TryGetValue(step, out var remark))
                mergeFields.TryAdd("comment", remark);
            root[step] = mergeFields;
        }
        var stepFields = root.GetValueOrDefault(paper.Step) as Dictionary<string, object?> ?? [];
        if (List.Count > 0 && Revision != MergeFieldRevision.First && ListMinutes.IsListMinutes(paper, definition))
            stepFields = new ListMinutes(List).BuildHeading();
        if (
            entry.Events.OfType<WorkItemCompleted>().FirstOrDefault(done => done.Step == paper.Step) is
            { Comment: { Length: > 0 } comment }
        )
            stepFields["comment"] = comment;
        root["step"] = stepFields;
        root["fields"] = FieldsAt(paper.Step)
            .Select(field => (field.Label.Vi, Words: stepFields.GetValueOrDefault(field.Id) as string))
            .Where(field => field.Words is not null)
            .Select(field => MergeFields(("label", field.Vi), ("words", field.Words)))
            .ToList();
        if (paper.Row is { } row && RepeatField(paper.Definition.Rows) is { } repeat)
            root["row"] = BuildRow(repeat.Fields, row);
        root["from"] = state.Visits.GetValueOrDefault(paper.Step)?.From is { } from ? MergeFields((from, true)) : [];
        root["grounds"] = Citations.Join(
            Grounds()
                .Where(ground => ground.Cited is not null)
                .SelectMany(ground =>
                    citations.List(ground.Cited!, IsBoundToAnotherDay(ground.Rule) ? null : paper.Date)
                )
        );
        var paperFields = BuildPaper();
        paperFields["listed"] = ListedGrades.DescribeSubjects(List);
        paperFields["listsLeadership"] = ListedGrades.HasLeadership(List) ? true : null;
        root["paper"] = paperFields;
        var addressees = Head.Addressees ?? AddresseesByTree();
        root["case"] = MergeFields(
            ("number", state.Number),
            ("name", CaseName),
            ("procedure", definition.Name.Vi),
            ("organisation", NameOf(state.Organisation)),
            ("above", ParentName(state.Organisation)),
            ("grassroots", addressees.Grassroots),
            ("between", addressees.Between),
            ("decider", addressees.Decider),
            ("aboveDecider", addressees.Decider is null ? null : addressees.AboveDecider ?? AboveProvince),
            ("hasCommittee", HasCommittee(state.Organisation) ? true : null),
            ("period", state.Occasion?.Period?.Name.Vi),
            ("lastDecision", LastDecision()),
            ("openedOn", state.OpenedAt.Day.Print())
        );
        root["subject"] = BuildSubject();
        root["list"] = List;
        root["quotas"] = Quotas;
        root["missing"] = Missing
            .Select(pair => MergeFields(("name", PersonNames.FixCapitalisation(pair.Name)), ("reason", pair.Reason)))
            .ToList();
        root["totals"] = ListedGrades.Totals(List, ShareOf);
        root.TryAdd("ballots", ListedGrades.Ballots(List));
        return root;
    }

    /// <summary>Returns the comment of each step's last completion, up to an entry.</summary>
    public static IReadOnlyDictionary<string, string> CommentsIn(IEnumerable<CaseEntry> entries, int upTo) =>
        entries
            .Where(earlier => earlier.Number <= upTo)
            .SelectMany(earlier => earlier.Events)
            .OfType<WorkItemCompleted>()
            .GroupBy(done => done.Step)
            .Select(done => (done.Key, done.Last().Comment))
            .Where(pair => pair.Comment is { Length: > 0 })
            .ToDictionary(pair => pair.Key, pair => pair.Comment!);

    /// <summary>Returns the papers that a case has numbered, for <see cref="Issued"/>.</summary>
    public static IReadOnlyList<PaperIssued> IssuedIn(IEnumerable<CaseEntry> entries) =>
        [.. entries.SelectMany(earlier => earlier.Events).OfType<PaperIssued>()];

    /// <summary>Returns the case as one row of a paper that lists many cases.</summary>
    public Dictionary<string, object?> AsRow(int number)
    {
        foreach (var (step, visit) in state.Written)
            root[step] = BuildVisit(step, visit);
        root["step"] = root.GetValueOrDefault(paper.Step);
        root["no"] = number;
        root["cell"] = NameOf(state.Organisation);
        ListedGrades.AddTo(root, state, definition, paper.Step, SubjectName());
        root["subject"] = BuildSubject();
        return root;
    }

    /// <summary>
    /// Returns the rule values that the paper is based on, each with its citation. The citation is null if no legal text is known.
    /// </summary>
    public IEnumerable<(string? Cited, Text Words, string? Rule)> Grounds()
    {
        foreach (var id in paper.Definition.Grounds)
            if (id == PrintedPaper.ByCompetence)
            {
                if (Competence is { } table)
                    yield return (table.State == "assumed" ? null : table.Basis, new(table.Basis, table.Basis), null);
            }
            else if (ApplicableRule(id) is { } rule)
                yield return (rule.Basis?.InFull, new(rule.ViWithSource, rule.EnWithSource), rule.Id);
    }

    /// <summary>
    /// Returns the rule value of the paper's date. If the workflow binds the rule to another day (the end of the rating year), returns the
    /// value that the case used.
    /// </summary>
    private RuleValue? ApplicableRule(string id)
    {
        if (
            IsBoundToAnotherDay(id)
            && state.RulesUsed.LastOrDefault(value => value.StartsWith($"{id}@", StringComparison.Ordinal)) is { } used
            && context.Rules.Find(used) is { } usedRule
        )
            return usedRule;
        return context.Rules.TryAt(id, paper.Date, out var rule) ? rule : null;
    }

    /// <summary>
    /// Returns the values that have no legal text: those that the paper cites, and those used in the votes that its template mentions.
    /// </summary>
    public IEnumerable<(Text Words, string? Rule)> Assumed(string template)
    {
        foreach (var id in paper.Definition.Grounds)
            if (id == PrintedPaper.ByCompetence)
            {
                if (Competence is { State: "assumed" } table)
                    yield return (new(table.Basis, table.Basis), null);
            }
            else if (ApplicableRule(id) is { State: Confidence.Assumed } rule)
                yield return (new(rule.Vi, rule.En), rule.Id);
        foreach (var (step, visit) in state.Visits)
            if (
                visit.Vote is { } vote
                && (
                    template.Contains($"{step}.vote.", StringComparison.Ordinal)
                    || step == paper.Step && template.Contains("{{step.vote.", StringComparison.Ordinal)
                )
            )
                foreach (
                    var rule in new[] { vote.Rule, vote.Quorum }
                        .Distinct()
                        .Select(context.Rules.Find)
                        .OfType<RuleValue>()
                        .Where(rule => rule.State == Confidence.Assumed)
                )
                    yield return (new(rule.Vi, rule.En), rule.Id);
    }

    private bool IsBoundToAnotherDay(string? rule) =>
        rule is not null && definition.RulesOn.Any(bound => bound.Matches(rule));

    /// <summary>Returns the people whose names the paper may need.</summary>
    public static IReadOnlyCollection<PersonId> PeopleIn(
        CasePaper paper,
        CaseState state,
        Definition definition,
        OrganisationDirectory organisations
    )
    {
        // any of the issuer's posts may sign
        var people = organisations.AllPostsAt(paper.Issuer).Select(post => post.Person).ToHashSet();
        if (paper.Correction?.Step is { } corrected)
            people.UnionWith(FormMembers.ListIds(FieldsOf(definition, corrected.Step), corrected.Before));
        foreach (var (step, visit) in state.Written)
        {
            people.UnionWith(FormMembers.ListIds(FieldsOf(definition, step), visit.Data));
            people.UnionWith(visit.Vote?.Excluded.Select(voter => voter.Person) ?? []);
        }
        if (state.Subject.Facts.Helper is { } helper)
            people.Add(helper);
        return people;
    }

    private AddresseeNames AddresseesByTree() =>
        new PaperAddressees(paper, state.Organisation, context.Organisations, entry.At).Names(Competence);

    private PaperSignature SignatureByPosts()
    {
        var signer = Signer;
        if (signer.WasReplacedAfter(entry))
            return new(signer.TitleOf(entry.Role!), PersonNames.FixCapitalisation(entry.PersonName));
        if (signer.IsLeftOpen)
            return new(Post: "", Name: null);
        return new(signer.Post, signer.Holder is { } holder ? NameOf(holder.Person) : null);
    }

    /// <summary>
    /// The number in the letterhead: from the register, typed at its step, or from a congress's own sequence.
    /// </summary>
    internal string? Number =>
        paper.Number is { } number
            ? InFull(number, paper.Definition.Series)
            : TypedNumber(Signer.Series) ?? NumberInCongress(Signer.Series);

    private string InFull(string number, string series) =>
        HasOneIdentity ? PaperNumbers.FormatInFull(number, series) : number;

    private string NumberOf(IssuedPaper numbered)
    {
        var issued = Issued.FirstOrDefault(issued =>
            issued.Paper.Matches(numbered.Code, numbered.Number, numbered.Date)
        );
        return issued is null ? numbered.Number : InFull(numbered.Number, issued.Series);
    }

    private string CitationOf(CasePaper numbered) =>
        $"số {InFull(numbered.Number!, numbered.Definition.Series)}, ngày {numbered.Date.Print()}";

    private string BodyName(PaperSigner signer) => $"{signer.Body} {CommitteeNameOf(paper.Issuer)}".Trim();

    private Dictionary<string, object?> BuildPaper()
    {
        var signer = Signer;
        var committee = CommitteeNameOf(paper.Issuer);
        var above = Head.Above;
        var organ = signer.Organ;
        var hasNumberLine =
            Number is not null
            || (Revision >= MergeFieldRevision.Namesakes && GetsNumber)
            || PaperIdentity.HasRoomForNumber(signer.Series, context.Rules, paper.Date);
        var mergeFields = MergeFields(
            ("code", paper.Definition.Code),
            ("name", paper.Definition.Name.Vi),
            ("number", Number),
            ("series", hasNumberLine ? signer.Series : null),
            ("amends", Amended is null ? null : CitationOf(Amended)),
            ("date", LongDay(paper.Date)),
            ("place", Head.Place),
            ("above", (organ is null ? above : committee)?.ToUpperInvariant()),
            ("aboveName", CommitteeNames.GetName(above ?? AboveProvince)),
            ("issuer", (organ ?? committee).ToUpperInvariant()),
            ("congress", signer.IsOfCongress ? $"Đại hội {NameOf(paper.Issuer)}".ToUpperInvariant() : null),
            ("issuerName", $"{organ} {committee}".Trim()),
            ("committee", committee),
            ("board", BoardOf(paper.Issuer)),
            ("provinceBoard", $"{BoardOf(context.Organisations.Root) ?? BoardName.DefaultName} Tỉnh ủy"),
            ("bodyName", BodyName(signer)),
            ("automatic", entry.Person is null ? true : null),
            ("signer", Signature.Name)
        );
        // set even when empty: the head of a board signs in their own name, and a missing value would print a dotted line
        mergeFields["body"] = signer.Behalf;
        mergeFields["post"] = Signature.Post;
        return mergeFields;
    }

    private string? BoardOf(OrganisationId committee) =>
        context.Organisations.Find(committee)?.BoardAt(paper.Date)?.Name;

    /// <summary>
    /// Whether the paper gets a number, typed or from the register. Its draft then has room for that number.
    /// </summary>
    private bool GetsNumber =>
        paper.Definition.NumberField is not null || paper.Definition.Outcomes.Contains(DocumentStep.Issued);

    private string? TypedNumber(string series) =>
        paper.Definition.NumberField is { } field && TypedText(paper.Step, field) is { } number
            ? PaperNumbers.FormatInFull(number, series)
            : null;

    private string AboveProvince =>
        Revision == MergeFieldRevision.First ? "cấp ủy cấp trên" : "Ban Chấp hành Trung ương";

    private string? NumberInCongress(string series) =>
        paper.CongressSerial is { } serial && Revision != MergeFieldRevision.First
            ? PaperNumbers.Format(serial, series)
            : null;

    /// <summary>Returns a text as it was typed at a step; null if it is empty.</summary>
    private string? TypedText(string step, string field) =>
        state.Visits.TryGetValue(step, out var visit) && Value.GetValue(visit.Data, field) is { IsEmpty: false } typed
            ? typed.Print()
            : null;

    private string? LastTypedText(string field) =>
        state
            .Visits.OrderBy(visit => visit.Value.Number)
            .Select(visit => TypedText(visit.Key, field))
            .LastOrDefault(typed => typed is not null);

    /// <summary>"số 12-QĐ/ĐU, ngày 05/01/2026"; null if the case has issued no decision.</summary>
    private string? LastDecision() =>
        state.Papers.LastOrDefault(issued => NumberOf(issued).Contains("QĐ", StringComparison.Ordinal)) is { } decision
            ? $"số {NumberOf(decision)}, ngày {decision.Date.Print()}"
            : null;

    private string SubjectName()
    {
        var name = PersonNames.FixCapitalisation(state.Subject.Name);
        if (!MarksAllNamesakes || state.Subject.Person is not { } person)
            return name;
        return GivesBirthDate ? Namesakes.BesideBirthDate(person, name) : Namesakes.GetName(person, name);
    }

    private string ShareOf(decimal part, decimal whole) =>
        RoundsShares ? Percent.FormatRounded(part, whole) : Percent.Format(part, whole);

    private Dictionary<string, object?> BuildSubject()
    {
        var facts = state.Subject.Facts;
        var offices = new PartyOffices(context.Organisations, NameOf);
        return MergeFields(
            ("name", SubjectName()),
            ("birthDate", facts.Born?.ToString()),
            // more people read a paper than may read the details in the register, so a step asks for the native place
            ("nativePlace", TypedText(paper.Step, PaperField.NativePlace) ?? LastTypedText(PaperField.NativePlace)),
            ("offices", state.Subject.Person is { } person ? offices.Describe(person, paper.Date) : null),
            ("joinDate", facts.Joined?.ToString()),
            ("probationEnd", facts.ProbationEnd.Print()),
            ("officialDate", facts.OfficialDate.Print()),
            ("decisionDate", facts.DecisionDate.Print()),
            ("cell", NameOf(facts.Cell ?? state.Organisation)),
            ("helper", facts.Helper is { } helper ? DistinctName(helper) : null)
        );
    }

    private Dictionary<string, object?> BuildVisit(string step, Visit visit)
    {
        var mergeFields = BuildRow(FieldsAt(step), visit.Data);
        mergeFields["eventDate"] = visit.EventDate.Print();
        mergeFields["times"] = visit.Count;
        if (visit.Lapsed)
            mergeFields[PaperWords.LapsedFlag] = true;
        if (definition.Nodes.GetValueOrDefault(step) is HumanStep human)
        {
            mergeFields["outcome"] = human.Outcome(visit.Outcome)?.Label.Vi;
            mergeFields[$"outcome-{visit.Outcome}"] = true;
            if (
                human.Issues is not null
                && state.Papers.LastOrDefault(candidate => candidate.Step == step) is { } issued
            )
            {
                var number = NumberOf(issued);
                mergeFields["paper"] = MergeFields(("number", number), ("date", $"ngày {issued.Date.Print()}"));
                if (
                    human.Issues.NumberField is { } field
                    && mergeFields.GetValueOrDefault(field) as string == issued.Number
                )
                    mergeFields[field] = number;
            }
            var minutes = new MinutesMergeFields(human, visit, mergeFields, ShareOf);
            minutes.AddMinutesTaker();
            minutes.AddConfirmation();
            minutes.AddMeeting();
            minutes.AddTally();
            minutes.AddSanction();
            minutes.AddElection(state, definition, MarksAllNamesakes ? DistinctName : NameOf);
            if (visit.Vote is { } vote)
            {
                mergeFields["vote"] = BuildVote(vote, visit);
                minutes.AddVote(vote, SubjectName(), WrittenVotes.GetValueOrDefault(step));
            }
            if (visit.Found is { } record)
            {
                AddComputedValues(mergeFields, human.Paths, record);
                ResultPhrases.Reword(
                    mergeFields,
                    human,
                    visit.Outcome,
                    record,
                    RuleFromStoredSentence,
                    MarksAllNamesakes ? Namesakes : DistinctNames.None
                );
            }
        }
        return mergeFields;
    }

    /// <summary>Adds what the step's kind computed, under the names of its paths. A form field of the same name takes precedence.</summary>
    private void AddComputedValues(
        Dictionary<string, object?> mergeFields,
        ImmutableArray<RecordPath> paths,
        JsonElement record
    )
    {
        foreach (var path in paths)
        {
            if (Value.GetValue(record, path.Path) is not { IsEmpty: false } value)
                continue;
            if (path.Columns.IsEmpty)
                Put(mergeFields, path.Path, PrintValue(path, path.Read(value), record));
            else
                Put(mergeFields, path.Path, value.Items.OfType<ObjectValue>().Select(CellsOf).ToList());

            Dictionary<string, object?> CellsOf(ObjectValue row, int index)
            {
                var cells = new Dictionary<string, object?>();
                AddComputedValues(cells, path.Columns, row.Json);
                return WithRowNumber(cells, index);
            }
        }
    }

    /// <summary>Stores a value under a dotted path such as "count.good", in nested dictionaries.</summary>
    internal static void Put(Dictionary<string, object?> mergeFields, string path, object value)
    {
        var names = path.Split('.');
        foreach (var name in names[..^1])
        {
            if (!mergeFields.TryGetValue(name, out var inside))
                mergeFields[name] = inside = new Dictionary<string, object?>();
            if (inside is not Dictionary<string, object?> deeper)
                return;
            mergeFields = deeper;
        }
        mergeFields.TryAdd(names[^1], value);
    }

    /// <param name="record">the record or the row that has the value</param>
    private string PrintValue(RecordPath path, Value value, JsonElement record) =>
        path.Type switch
        {
            _ when MarksAllNamesakes && path.Path == "name" => NameInRow(value.Print(), record),
            RecordPath.Member when value.Whole is { } id => DistinctName(new PersonId(id)),
            RecordPath.Organisation when value.Whole is { } id => NameOf(new OrganisationId(id)),
            _ => RoundsShares ? value.PrintRounded() : value.Print(),
        };

    /// <summary>A row keeps the name of a member beside its id, or the name of a case beside its subject.</summary>
    private string NameInRow(string name, JsonElement row)
    {
        if (Value.GetValue(row, "member").Whole is { } member)
            return Namesakes.GetName(new PersonId(member), name);
        return Value.GetValue(row, "subject").Whole is { } subject
            ? Namesakes.InCaseName(new PersonId(subject), name)
            : name;
    }

    private Dictionary<string, object?> BuildVote(VoteRecord vote, Visit visit)
    {
        int? Count(string id) =>
            visit.Data.TryGetProperty(id, out var value) && Value.From(value).Number is { } number ? (int)number : null;
        var bodyName = vote.Body switch
        {
            null => null,
            Bodies.CellMeeting => "Hội nghị",
            var body => context.Organisations.Bodies.NameOf(body),
        };
        var organisationName = vote.Organisation switch
        {
            null => null,
            { } id when vote.Body is Bodies.StandingCommittee or Bodies.PermanentMembers => CommitteeNameOf(id),
            { } id => NameOf(id),
        };
        var mergeFields = MergeFields(
            ("body", bodyName),
            ("organisation", organisationName),
            ("base", vote.Base),
            ("presentNeeded", vote.PresentNeeded),
            ("needed", vote.Needed),
            ("for", vote.For),
            ("convened", vote.Counted.Length + vote.Excluded.Length),
            ("invalid", Count(VoteSheetFields.Collected) - Count(VoteSheetFields.Valid)),
            ("threshold", DescribeRuleVersion(vote.Rule)),
            ("quorum", DescribeRuleVersion(vote.Quorum)),
            ("words", ResultPhrases.DescribeVote(vote, visit.Outcome))
        );
        if (visit.Outcome == Vote.Reached)
            mergeFields["reached"] = true;
        mergeFields["excluded"] = ExclusionReasons
            .ListForMinutes([
                .. vote.Excluded.Select(voter => (voter.Person, DistinctName(voter.Person), ReasonOf(voter))),
            ])
            .Select(pair => MergeFields(("name", pair.Name), ("reason", pair.Reason)))
            .ToList();
        return mergeFields;

        string ReasonOf(ExcludedVoter voter) =>
            voter.Reason == ExclusionReasons.ExemptAndAbsent && Revision < MergeFieldRevision.Namesakes
                ? $"{ExclusionReasons.Vi(voter.Reason)}, không dự họp"
                : voter.Reason;
    }

    /// <summary>The rule value by "id@version", as part of a sentence.</summary>
    private string? DescribeRuleVersion(string ruleVersion) =>
        context.Rules.Find(ruleVersion) is { } rule ? WithSource(rule) : null;

    /// <summary>A graded ballot and an election record the sentence of their rule, not its id.</summary>
    private string RuleFromStoredSentence(string sentence)
    {
        var cited = LegalBasis.WithoutSuccessor(sentence);
        var matching = context
            .Rules.All.Where(rule => cited.StartsWith(rule.Vi, StringComparison.Ordinal))
            .FirstOrDefault(rule => rule.Cited.Vi == cited);
        return matching is null ? sentence : WithSource(matching);
    }

    private string WithSource(RuleValue rule)
    {
        var phrase = ResultPhrases.DescribeRule(rule.Vi);
        var day = IsBoundToAnotherDay(rule.Id) ? (DateOnly?)null : paper.Date;
        var source = rule.Basis is { } basis ? citations.List(basis.InFull, day).FirstOrDefault() : null;
        return source is null ? phrase : $"{phrase}, theo {source}";
    }

    private Dictionary<string, object?> BuildRow(ImmutableArray<Field> fields, JsonElement data)
    {
        var mergeFields = new Dictionary<string, object?>();
        if (data.ValueKind != JsonValueKind.Object)
            return mergeFields;
        foreach (
            var (field, view) in fields.Zip(FieldViews.Build(fields, FormSources.None with { Values = data }, context))
        )
        {
            if (view.Value is not { } value || view.ValueWords is not { Length: > 0 } text)
                continue;
            mergeFields[field.Id] = field.Type switch
            {
                FieldType.Member when Value.From(value).Number is { } id => DistinctName(new PersonId((int)id)),
                FieldType.Organisation when Value.From(value).Whole is { } id => NameOf(new OrganisationId(id)),
                FieldType.Repeat when value.ValueKind == JsonValueKind.Array => value
                    .EnumerateArray()
                    .Select(row => BuildRow(field.Fields, row))
                    .Select(WithRowNumber)
                    .ToList(),
                FieldType.Scores when value.ValueKind == JsonValueKind.Object => ScoreMergeFields.Build(
                    field.Scores!,
                    value,
                    context.Rules,
                    paper.Date
                ),
                // the subject's name, typed again
                FieldType.Text when field.Prefill is PathTerm { Path: "subject.name" } => PersonNames.FixCapitalisation(
                    text
                ),
                _ => text,
            };
            if (
                field.Fields.FirstOrDefault(column => column.Type == FieldType.Member) is { } memberColumn
                && value.ValueKind == JsonValueKind.Array
            )
                mergeFields[field.Id + PaperWords.ByNameSuffix] = value
                    .EnumerateArray()
                    .Select(row => BuildRow(field.Fields, row))
                    .OrderBy(
                        row => NameOrder.GetKey(row.GetValueOrDefault(memberColumn.Id) as string ?? ""),
                        StringComparer.Ordinal
                    )
                    .Select(WithRowNumber)
                    .ToList();
            if (field.Type == FieldType.Organisation && mergeFields[field.Id] is string organisation)
                mergeFields[field.Id + PaperWords.CommitteeSuffix] = CommitteeNames.GetName(organisation);
            AddAmounts(mergeFields, field, value);
            if (field.Type == FieldType.YesNo && value.ValueKind == JsonValueKind.True)
                mergeFields[$"{field.Id}-yes"] = true;
            if (field.Type == FieldType.Choice && value.ValueKind == JsonValueKind.String)
                mergeFields[$"{field.Id}-{value.GetString()}"] = true;
            if (ChosenRow(field, value) is var (fieldsThere, row))
                mergeFields[field.Id] = BuildRow(fieldsThere, row);
        }
        return mergeFields;
    }

    /// <summary>Adds money in words, and the totals of a table.</summary>
    private void AddAmounts(Dictionary<string, object?> mergeFields, Field field, JsonElement value)
    {
        if (field.Type.Kind.IsMoney && Value.From(value).Number is { } amount)
            mergeFields[field.Id + PaperWords.InWordsSuffix] = MoneyInWords.Format((long)amount);
        foreach (var column in field.Fields.Where(column => column.HasTotal))
        {
            var total = column with { Id = PaperWords.TotalOf(field.Id, column), ReadOnly = false };
            var data = new Dictionary<string, JsonElement> { [total.Id] = ColumnTotals.Sum(column, value) };
            foreach (var (name, printed) in BuildRow([total], JsonSerializer.SerializeToElement(data)))
                mergeFields[name] = printed;
        }
    }

    /// <summary>Gives a row its number, unless it has a field of that name.</summary>
    private static Dictionary<string, object?> WithRowNumber(Dictionary<string, object?> row, int index)
    {
        row.TryAdd("no", index + 1);
        return row;
    }

    /// <summary>Returns the row of an earlier step that a choice refers to.</summary>
    private (ImmutableArray<Field> Fields, JsonElement Row)? ChosenRow(Field field, JsonElement value)
    {
        if (
            field.OptionsFrom?.Split('.') is not [var step, var repeat]
            || !int.TryParse(Value.From(value).Print(), CultureInfo.InvariantCulture, out var number)
        )
            return null;
        if (
            FieldsAt(step).FirstOrDefault(other => other.Id == repeat) is not { Type: FieldType.Repeat } rows
            || !state.Visits.TryGetValue(step, out var visit)
        )
            return null;
        return FieldViews.RowAt(visit.Data, repeat, number - 1) is { } row ? (rows.Fields, row) : null;
    }

    private Field? RepeatField(string? rows) =>
        rows is null ? null : FieldsAt(paper.Step).FirstOrDefault(field => field.Id == rows);

    private ImmutableArray<Field> FieldsAt(string step) => FieldsOf(definition, step);

    /// <summary>What a step or an interrupt asks for.</summary>
    internal static ImmutableArray<Field> FieldsOf(Definition definition, string step) =>
        definition.Nodes.GetValueOrDefault(step) is HumanStep human ? human.Fields
        : definition.Interrupts.FirstOrDefault(interrupt => interrupt.Id == step) is { } interrupt
            ?
            [
                .. interrupt.Fields,
                new("reason", FieldType.LongText, new("Lý do", "Reason")),
                new("on", FieldType.Date, new("Ngày", "Date")),
                new("organisation", FieldType.Organisation, new("Nơi đến", "To")),
            ]
        : [];

    // the name at the time when the paper was made, ignoring later changes
    private string NameOf(OrganisationId id) =>
        context.Organisations.Find(id)?.WithNameAt(entry.At).Name ?? context.Organisations.NameOf(id);

    private string NameOf(PersonId id) =>
        PersonNames.FixCapitalisation(people.GetValueOrDefault(id) ?? context.BareNameOf(id));

    private string DistinctName(PersonId id) => Namesakes.GetName(id, NameOf(id));

    private bool HasCommittee(OrganisationId id) =>
        context.Organisations.Find(id) is not null && !context.Organisations.Committee(id, paper.Date).IsEmpty;

    private string CommitteeNameOf(OrganisationId id) => CommitteeNames.GetName(NameOf(id));

    private string? ParentName(OrganisationId id) =>
        context.Organisations.Find(id) is not null && context.Organisations.AncestorsAt(id, paper.Date) is [var up, ..]
            ? NameOf(up)
            : null;

    private string? PlaceName(OrganisationId id) =>
        context.Organisations.Find(id) is null
            ? null
            : CommitteeNames.PlaceOf(id, context.Organisations, paper.Date, entry.At);

    /// <summary>Formats a date as Party papers do: days below 10 and months below 3 get a leading zero.</summary>
    private static string LongDay(DateOnly day) => FormattableString.Invariant($"ngày {day.Day:00} {LongMonth(day)}");

    internal static string LongMonth(DateOnly day) =>
        FormattableString.Invariant($"tháng {(day.Month < 3 ? "0" : "")}{day.Month} năm {day.Year}");

    /// <summary>Builds merge fields, leaving out null and empty values.</summary>
    private static Dictionary<string, object?> MergeFields(
        params ReadOnlySpan<(string Name, object? Value)> mergeFields
    )
    {
        var fields = new Dictionary<string, object?>();
        foreach (var (name, value) in mergeFields)
            if (value is not (null or ""))
                fields[name] = value;
        return fields;
    }
}
