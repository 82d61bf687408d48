using Procedures.Definitions;
using static Procedures.Formats.Shapes;
using static Procedures.Formats.StepFormat;
using static Procedures.Formats.TermFormat;

namespace Procedures.Formats;

/// <summary>The shape of a procedure file. See docs/reference/procedure-format.md.</summary>
internal static class ProcedureFormat
{
    public static Shape File =>
        field ??= Open([
            new("$schema", AText, "The schema from which an editor completes."),
            Required("definitionId", AText, "The id of the procedure, in ASCII kebab-case."),
            Required("name", AText, "Its name in Vietnamese."),
            new("description", AText, "What it is for, in Vietnamese."),
            new("id", AText, "The id of this version. An import sets it."),
            new("version", ANumber, "The number of this version. An import sets it."),
            new("outcomes", Texts, "The results of a case. The main path ends with the first."),
            new(
                "customProperties",
                Open(new Property("procedure", Procedure, "What applies to the whole procedure.")),
                "Our additions to Elsa's format."
            ),
            Required("root", Flowchart, "The steps and their connections."),
            .. Kept("toolVersion", "isLatest", "isPublished", "createdAt", "variables", "inputs", "outputs", "options"),
        ]);

    private static ObjectShape Flowchart =>
        Open([
            Required("type", OneOf("Elsa.Flowchart"), "Always Elsa.Flowchart."),
            Required("activities", ListOf(AStep), "The steps."),
            new("connections", ListOf(Connection), "Where each outcome leads."),
            .. Kept("id", "nodeId", "name", "version", "customProperties", "metadata", "variables"),
        ]);

    private static ObjectShape Connection =>
        Open([
            Required("source", End("The outcome or branch. Default: Done."), "Where the connection begins."),
            Required("target", End("Always In."), "The step to which it leads."),
            new("vertices", Anything, "Where the line bends."),
            .. Kept("sourcePort", "targetPort"),
        ]);

    private static ObjectShape End(string port) =>
        new([Required("activity", AText, "The id of a step."), new("port", AText, port)])
        {
            IsOpen = true,
            HasShortForm = true,
        };

    private static ObjectShape Procedure =>
        Closed(
            new("en", English, "The English texts of the procedure."),
            new("prefix", AText, "The letters of the case number."),
            new(
                "subject",
                OneOf("organisation", "member", "applicant"),
                "What a case is about. Default: organisation."
            ),
            new("start", Start, "Who may open a case, and when."),
            new("title", AText, "The path of the field that names a case: step.field."),
            new("topic", OneOf(Topic.All.Select(topic => topic.Id)), "Its group in lists and in the rollout."),
            new("situations", ListOf(ASituation), "What may have happened when somebody starts it."),
            new("class", AClass, "A is public, B internal (the default), C need-to-know."),
            new("circle", ACircle, "Who may know a case of class C."),
            new("discard", AFlag, "Whether a case can be discarded."),
            new("matter", AText, "What it decides, as the competence table names it. Default: its id."),
            new("matterAt", AText, "The path to the organisation for which the competence table is read."),
            new("feeds", Feeds, "The figure that its cases count towards."),
            new("terms", TermsByName, "Named computations, read as terms.<name>."),
            new("termNames", MapOf(Closed(Label)), "What the designer calls the terms."),
            new("rulesOn", ListOf(RulesOnDay), "Rules that are looked up on another day than the event date."),
            new("dossier", ListOf(ADossierLine), "The checklist of papers."),
            new("papers", ListOf(APaper), "The papers that are printed from steps."),
            new("spans", ListOf(DeadlineFormat.ASpan), "Deadlines over several steps."),
            new("related", ListOf(RelatedCases), "Other cases that conditions may ask about."),
            new("interrupts", ListOf(AnInterrupt), "What can happen at any time."),
            new("overrides", Anything, "Rules that an import has left in the draft.")
        );

    private static ObjectShape English =>
        Closed(new("name", AText, "Its name."), new("description", AText, "What it is for."));

    private static ObjectShape Start =>
        Closed(
            new("who", Assignees, "Who may open a case."),
            new("for", Texts, "The subjects to offer: types of organisations, or states or posts of members."),
            new("single", AFlag, "A subject has one open case at a time. Default: true."),
            new("asks", Words, "How the page asks for the name of an applicant."),
            new("byOrder", AFlag, "It stays off until an administrator enters an order."),
            new("every", Every, "A subject has one case in each period."),
            new("daily", Daily, "A daily job opens cases for members."),
            new("openings", ListOf(AnOpening), "Cases that open automatically.")
        );

    private static ObjectShape Every => TextOr(Required("rule", AText, "The rule that lists the days of the rounds."));

    private static ObjectShape Daily =>
        Closed(
            Required("members", ACondition, "For whom a case opens."),
            Required("on", ATerm, "The day on which it opens."),
            new("once", Texts, "The paths that tell one opening from another.")
        );

    private static ObjectShape AnOpening =>
        Closed(
            new("organisations", ACondition, "The organisations for which a case opens."),
            new("members", ACondition, "The members for whom a case opens."),
            new("records", AText, "One case opens for each record of this kind."),
            new("every", Every, "month, quarter, half-year, year, or a rule."),
            Required("on", ATerm, "The day from which the case opens."),
            new("planned", ATerm, "The planned day."),
            new("closes", ATerm, "The last day on which the case can be entered."),
            new("minDays", AText, "A rule: for how many days of the period a subject must be in scope."),
            new("once", ListOf(ATerm), "The values that tell one opening from another."),
            new("alert", Alert, "An email after several periods without an entry."),
            new("suggest", Suggestion, "Suggests the case instead of opening it.")
        );

    private static ObjectShape Alert =>
        Closed(new("after", AText, "The rule with the number of periods."), new("to", Assignees, "The recipients."));

    private static ObjectShape Suggestion =>
        Closed([
            .. Label,
            Required("to", Assignees, "Who gets the suggestion."),
            new("data", TermsByName, "What the first form starts with."),
        ]);

    private static ObjectShape ASituation =>
        Closed([
            .. IdAndLabel,
            new("follows", Words, "One sentence on what follows."),
            new("needs", Words, "What the starter should have at hand."),
            new("words", AText, "More words by which the search finds it."),
            new("icon", AText, "The name of an icon."),
            new("order", ANumber, "Lower numbers come first."),
            new("data", Anything, "What the first form starts with."),
        ]);

    private static ObjectShape ACircle =>
        Closed(
            new("never", Texts, "Paths to people who learn nothing about the case."),
            new("knows", MapOf(Texts), "By step: paths to people who know the case while it waits there."),
            new("sees", MapOf(Texts), "By step: the only other steps that its assignee can read."),
            new("afterClose", AText, "A rule: for how long a closed case stays readable."),
            new("personnel", AFlag, "It is a case of personnel work.")
        );

    private static ObjectShape Feeds =>
        Closed(
            new("figure", AText, "The id of the figure."),
            new("counts", AText, "The outcome or campaign result that counts."),
            new("leavesOut", AText, "The result of cases that are not counted.")
        );

    private static ObjectShape RulesOnDay =>
        Closed(new("rules", Texts, "Ids of rules, such as rating.*"), Required("on", ATerm, "The day."));

    private static ObjectShape ADossierLine =>
        Closed([
            Required("code", AText, "The form number."),
            .. Label,
            new("required", AFlag, "The dossier must have it."),
            new("basis", AText, "The legal basis."),
            new("when", ACondition, "It is needed only while this holds."),
            new("class", ClassLetter, "The class of the paper."),
        ]);

    private static ObjectShape APaper =>
        Closed([
            .. OfPaper,
            new("of", Texts, "The steps and interrupts from which it is printed."),
            new("outcomes", Texts, "It is printed only for these outcomes."),
        ]);

    private static ObjectShape RelatedCases =>
        Closed(
            Required("id", AText, "They are read as related.<id>."),
            Required("procedure", AText, "Their procedure."),
            Required("of", AText, "Whose cases they are."),
            new("when", ACondition, "Only the cases for which this holds.")
        );

    private static ObjectShape AnInterrupt =>
        Closed([
            .. IdAndLabel,
            Required("command", OneOf("withdraw", "move", "event"), "What happens to the case."),
            new("consequence", Words, "What follows from it."),
            new("who", Assignees, "Who may raise it."),
            new("at", Texts, "It applies only while the case waits at one of these steps."),
            new("after", AText, "It applies only after this step."),
            new("before", AText, "It applies only before this step is completed."),
            new("when", ACondition, "It applies only while this holds."),
            new("fields", FormFormat.Fields, "More fields, besides the reason and the day."),
            new("goTo", AText, "The step at which the case goes on."),
            new("scope", OneOf("case", "branch"), "With branch, only the branch that contains goTo is closed."),
            new("lapse", Texts, "The dossier codes that lose their force."),
            new("document", AText, "The code of the letter that goes out with it."),
            new("suspendsUntil", ATerm, "The case is suspended until this day."),
            new("takesOver", AFlag, "Whoever raises it decides the matter from then on."),
            new("byRegister", AFlag, "The register raises it."),
            new("opens", Sequels, "Opens cases of other procedures."),
            new("effects", EffectFormat.Effects, "Changes the register."),
        ]);
}
