using System.Collections.Frozen;
using Procedures.Papers;
using Procedures.Requests;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>Reads a whole workflow definition from JSON into a <see cref="Definition"/>.</summary>
internal sealed class DefinitionReader(Source source)
{
    private Source Procedure => source["customProperties"]["procedure"];

    public Definition Read()
    {
        var root = source["root"];
        if (root["type"].Text is not "Elsa.Flowchart")
            root.ReportError("Tệp này không có sơ đồ quy trình.", "The file does not contain a workflow.");

        var nodes = ReadNodes(root["activities"]);
        var bends = new Dictionary<Line, ImmutableArray<Spot>>();
        var lines = ReadLines(root["connections"], nodes, bends);
        var head = new ProcedureHead(
            source["definitionId"].Text ?? "",
            source["id"].Text ?? "",
            source["version"].Whole ?? 1,
            Procedure["prefix"].Text ?? "",
            StepReader.FindClassSource(Procedure).Text
        );
        var role = RequestWorkflow.ReadRole(Procedure["request"], head, nodes);
        foreach (var configured in nodes.Values.OfType<HumanStep>().ToArray())
        {
            var step = configured.WithReturnTargets(lines, nodes);
            nodes[step.Id] = role is null ? step.InProcedure(head) : RequestWorkflow.Adapt(step, role.Value, head);
        }
        if (nodes.Count == 0)
            root["activities"].ReportError("Quy trình chưa có bước nào.", "The procedure has no steps.");

        var frozenNodes = nodes.ToFrozenDictionary();
        var map = LineMap.Create(nodes, lines);
        var @class = ReadConfidentiality(StepReader.FindClassSource(Procedure)) ?? Confidentiality.B;
        var id = source["definitionId"].RequiredText("definitionId");
        var name = new Text(source["name"].RequiredText("name"), Procedure["en"]["name"].Text);
        var about = source["description"].Text is { } description
            ? new Text(description, Procedure["en"]["description"].Text)
            : null;
        var first = FindFirst(root, nodes, lines);
        return new Definition
        {
            Id = id,
            VersionId = source["id"].Text ?? "",
            Version = source["version"].Whole ?? 1,
            Name = name,
            About = about,
            Topic = Topic.Find(Procedure["topic"].Text),
            Situations = Situation.ReadAll(Procedure["situations"], new Situation("", name) { Follows = about }),
            Prefix = Procedure["prefix"].Text ?? "",
            SubjectKind = Procedure["subject"].Text ?? "organisation",
            Class = @class,
            Passing = PassingClass.Read(Procedure["class"]),
            Circle = AccessPolicy.Read(Procedure["circle"]),
            Matter = Procedure["matter"].Text ?? source["definitionId"].Text ?? "",
            MatterAt = Procedure["matterAt"].Text is { Length: > 0 } matterAt ? matterAt : null,
            Feeds = Figures.FigureFeed.Read(Procedure["feeds"]),
            RequestRole = role,
            Start = ReadStart(Procedure["start"]),
            AllowsDiscarding = Procedure["discard"].IsNothing ? !@class.IsNeedToKnow() : Procedure["discard"].Flag,
            Title = Procedure["title"].Text is { Length: > 0 } title ? title : null,
            Terms = ReadTerms(Procedure["terms"]),
            TermNames = ReadTermNames(Procedure["termNames"]),
            RulesOn = [.. Procedure["rulesOn"].Items.Select(ReadRulesOn).OfType<RulesOn>()],
            Dossier = [.. Procedure["dossier"].Items.Select(ReadDossierLine)],
            Spans = [.. Procedure["spans"].Items.Select(ReadSpan)],
            Interrupts = [.. Procedure["interrupts"].Items.Select(ReadInterrupt)],
            Related = [.. Procedure["related"].Items.Select(ReadRelated)],
            Papers =
            [
                .. nodes
                    .Values.OfType<HumanStep>()
                    .Where(step => step.Issues is not null)
                    .Select(step => step.Issues!.PrintedAt(step.Id)),
                .. Procedure["papers"].Items.Select(ReadPaper),
            ],
            Overrides = Procedure["overrides"].IsNothing ? null : Procedure["overrides"].Json.Clone(),
            Nodes = frozenNodes,
            Sources = new(
                root["activities"].Json.ValueKind == JsonValueKind.Array ? root["activities"].Json.Clone() : default
            ),
            Lines = lines,
            First = first,
            Map = map,
            Forks = new Forks(frozenNodes, map),
            Layout = LayoutReader.Read(source, nodes, lines, bends, first),
        };
    }

    public static Confidentiality? ReadConfidentiality(Source source)
    {
        if (source.Text is not { } text)
            return null;
        if (Enum.TryParse<Confidentiality>(text, out var found) && Enum.IsDefined(found))
            return found;
        source.ReportError(
            $"Không có mức bảo mật “{text}”.",
            $"Unknown confidentiality level “{text}”. Use A, B or C."
        );
        return NeedToKnow.LowestRestrictedClass;
    }

    private static DossierLine ReadDossierLine(Source line)
    {
        var code = line["code"].RequiredText("code");
        return new(
            code,
            line.Label(code),
            line["required"].Flag,
            line["basis"].Text,
            line["when"].Condition,
            ReadConfidentiality(line["class"])
        );
    }

    private static Campaigns.Related ReadRelated(Source item) =>
        new(
            item["id"].RequiredText("id"),
            item["procedure"].RequiredText("procedure"),
            item["of"].RequiredText("of"),
            item["when"].Condition
        );

    private static StartRule ReadStart(Source source)
    {
        var daily = source["daily"];
        var dailyStart =
            daily.IsObject && daily["members"].Condition is { } members && daily["on"].Term is { } on
                ? new DailyStart(members, on, daily["once"].Texts)
                : null;
        if (daily.IsObject && dailyStart is null)
            daily.ReportError(
                "Việc mở hồ sơ hằng ngày cần điều kiện chọn đảng viên và ngày mở.",
                "To open cases daily, set a member filter and an opening date."
            );
        return new StartRule(StepReader.ReadWhoList(source["who"]), dailyStart)
        {
            Openings = [.. source["openings"].Items.Select(Opening.Read).OfType<Opening>()],
            Single = source["single"].IsNothing || source["single"].Flag,
            Every = Opening.ReadEvery(source["every"]),
            For = source["for"].Texts,
            ByOrder = source["byOrder"].Flag,
            Asks = source["asks"].ReadLocalizedText(),
        };
    }

    private static FrozenDictionary<string, Term> ReadTerms(Source source)
    {
        var terms = new Dictionary<string, Term>();
        if (source.IsObject)
            foreach (var property in source.Json.EnumerateObject())
                if (source[property.Name].Term is { } term)
                    terms[property.Name] = term;
        return terms.ToFrozenDictionary();
    }

    private static ImmutableDictionary<string, Text> ReadTermNames(Source source) =>
        source.IsObject
            ? source
                .Json.EnumerateObject()
                .ToImmutableDictionary(term => term.Name, term => source[term.Name].Label(term.Name))
            : ImmutableDictionary<string, Text>.Empty;

    private static RulesOn? ReadRulesOn(Source source)
    {
        if (source["on"].IsNothing)
            source["on"].ReportError("Thiếu ngày của các quy định này.", "Choose the date for these rules.");
        return source["on"].Term is { } on ? new RulesOn(source["rules"].Texts, on) : null;
    }

    private static Span ReadSpan(Source source)
    {
        var id = source["id"].RequiredText("id");
        var span = new Span(
            id,
            source.Label(id),
            source["rule"].Text,
            source["statutory"].Flag,
            source["from"].Term,
            source["startsAt"].Text,
            source["until"].Texts,
            StepReader.ReadWhoList(source["who"]),
            source["ladder"].Text,
            source["extension"].Text,
            StepReader.ReadWhoList(source["extendedBy"])
        )
        {
            Due = source["due"].Term,
            Schedule = DeadlineReader.ReadSchedule(source["schedule"]),
            Watch = source["watch"].Flag,
            Without = source["without"].Texts,
            BreachReason = source["breachReason"].Text,
        };
        if (span.Due is null && (span.Rule is null || span.From is null))
            source.ReportError(
                "Thời hạn cần một ngày cố định, hoặc quy định và ngày bắt đầu tính.",
                "A multi-step deadline needs a due date, or a rule and a start date."
            );
        return span;
    }

    private static Interrupt ReadInterrupt(Source source)
    {
        var id = source["id"].RequiredText("id");
        var command = source["command"].RequiredText("command");
        if (command is not ("" or "withdraw" or "move" or "event"))
            source["command"]
                .ReportError($"Không có loại sự việc “{command}”.", $"Unknown interrupt type “{command}”.");
        return new Interrupt(
            id,
            command,
            source.Label(id),
            source["after"].Text,
            source["before"].Text,
            source["when"].Condition,
            source["goTo"].Text,
            source["lapse"].Texts,
            source["document"].Text
        )
        {
            Consequence = source["consequence"].ReadLocalizedText(),
            Who = StepReader.ReadWhoList(source["who"]),
            At = source["at"].Texts,
            Fields = FieldReader.ReadFields(source["fields"]),
            Checks = StepReader.ReadChecks(source["checks"]),
            BranchOnly = source["scope"].Text == "branch",
            ByRegister = source["byRegister"].Flag,
            TakesOver = source["takesOver"].Flag,
            Effects = StepReader.ReadEffects(source["effects"]),
            SuspendsUntil = source["suspendsUntil"].Term,
            Opens = Sequel.Read(source["opens"]),
        };
    }

    private static PrintedPaper ReadPaper(Source source)
    {
        var code = source["code"].RequiredText("code");
        return new PrintedPaper(
            code,
            source.Label(code),
            source["of"].Texts,
            source["template"].RequiredText("template")
        )
        {
            Outcomes = source["outcomes"].Texts,
            Needs = source["needs"].Text,
            Issuer = source["issuer"].Text ?? "cell",
            Series = source["series"].Text ?? "",
            DateField = source["dateField"].Text,
            NumberField = source["numberField"].Text,
            Signs = source["signs"].Text,
            Grounds = source["grounds"].Texts,
            List = source["list"].Flag,
            Html = source["html"].Text,
        };
    }

    private static Dictionary<string, Node> ReadNodes(Source source)
    {
        var nodes = new Dictionary<string, Node>();
        foreach (var activity in source.Items)
        {
            var id = activity["id"].RequiredText("id");
            if (id.Length == 0)
                continue;
            var node = StepReader.Read(activity with { Node = id }, id);
            if (!nodes.TryAdd(id, node))
                (activity["id"] with { Node = id }).ReportError(
                    $"Có hai bước cùng mã “{id}”.",
                    $"Two steps have the id “{id}”."
                );
        }
        return nodes;
    }

    private static ImmutableArray<Line> ReadLines(
        Source source,
        Dictionary<string, Node> nodes,
        Dictionary<Line, ImmutableArray<Spot>> bends
    )
    {
        var lines = ImmutableArray.CreateBuilder<Line>();
        foreach (var connection in source.Items)
        {
            // Elsa's older flat form: {source: "a1", target: "a2", sourcePort, targetPort}.
            var isFlat = connection["source"].Json.ValueKind == JsonValueKind.String;
            var from = (isFlat ? connection["source"] : connection["source"]["activity"]).Text;
            var to = (isFlat ? connection["target"] : connection["target"]["activity"]).Text;
            var port = (isFlat ? connection["sourcePort"] : connection["source"]["port"]).Text is { Length: > 0 } given
                ? given
                : "Done";
            if (from is null || to is null || !nodes.ContainsKey(from) || !nodes.ContainsKey(to))
            {
                var missing = from is null || !nodes.ContainsKey(from) ? from : to;
                (connection with { Node = from }).ReportError(
                    $"Đường nối dẫn từ hoặc đến bước không có: “{missing}”.",
                    $"A connection refers to a step that does not exist: “{missing}”."
                );
                continue;
            }
            if (!nodes[from].Ports.Contains(port))
            {
                var ports = string.Join(", ", nodes[from].Ports.DefaultIfEmpty("–"));
                if (nodes[from] is not UnknownNode)
                    (connection with { Node = from }).ReportError(
                        $"Bước “{nodes[from].Label}” không có cổng “{port}”. Các cổng của bước: {ports}.",
                        $"The step “{nodes[from].Label.En}” has no port “{port}”. Its ports are: {ports}."
                    );
                continue;
            }
            lines.Add(new Line(from, port, to));
            if (connection["vertices"].Json.ValueKind == JsonValueKind.Array)
                bends.TryAdd(lines[^1], [.. connection["vertices"].Items.Select(Spot.Read).OfType<Spot>()]);
        }
        return lines.ToImmutable();
    }

    private static string FindFirst(Source root, Dictionary<string, Node> nodes, ImmutableArray<Line> lines)
    {
        var starts = nodes.Values.OfType<StartNode>().Select(node => node.Id).ToList();
        if (starts.Count == 0)
            starts = [.. nodes.Keys.Where(id => lines.All(line => line.To != id))];
        if (starts.Count != 1 && nodes.Count > 0)
            root["activities"]
                .ReportError(
                    "Quy trình phải có đúng một chỗ bắt đầu: bước “Bắt đầu”, hoặc một bước không có đường dẫn tới.",
                    "A procedure must have exactly one starting point: a “Start” step, or a single step with "
                        + "no incoming connection."
                );
        return starts.Count > 0 ? starts[0] : nodes.Keys.FirstOrDefault() ?? "";
    }
}
