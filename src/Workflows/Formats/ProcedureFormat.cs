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
            new("$schema", AText, "The schema that editors use for autocompletion."),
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
            .. Unread(
                "toolVersion",
                "isLatest",
                "isPublished",
                "createdAt",
                "variables",
                "inputs",
                "outputs",
                "options"
            ),
        ]);

    private static ObjectShape Flowchart =>
        Open([
            Required("type", OneOf("Elsa.Flowchart"), "Always Elsa.Flowchart."),
            Required("activities", ListOf(AStep), "The steps."),
            new("connections", ListOf(Connection), "Where each outcome leads."),
            .. Unread("id", "nodeId", "name", "version", "customProperties", "metadata", "variables"),
        ]);

    private static ObjectShape Connection =>
        Open([
            Required("source", ConnectionEnd("The outcome or branch. Default: Done."), "Where the connection begins."),
            Required("target", ConnectionEnd("Always In."), "The step to which it leads."),
            new("vertices", Anything, "Where the line bends."),
            .. Unread("sourcePort", "targetPort"),
        ]);

    private static ObjectShape ConnectionEnd(string portDescription) =>
        new([Required("activity", AText, "The id of a step."), new("port", AText, portDescription)])
        {
            IsOpen = true,
            HasShortForm = true,
        };

    public static ObjectShape Procedure =>
        Closed(
            new("en", English, "The English texts of the procedure."),
            new("prefix", AText, "The case number prefix."),
            new(
                "subject",
                OneOf("organisation", "member", "applicant"),
                "What a case is about. Default: organisation."
            ),
            new("start", Start, "Who may open a case, and when."),
            new("title", AText, "The path of the field that names a case: step.field."),
            new("topic", OneOf(Topic.All.Select(topic => topic.Id)), "Its group in lists and in the rollout."),
            new("situations", ListOf(ASituation), "The situations in which a user starts this procedure."),
            new("class", AClass, "A is public, B internal (the default), C restricted."),
            new("circle", AnAccessPolicy, "Who has access to a restricted (class C) case."),
            new("discard", AFlag, "Whether a case can be discarded."),
            new("matter", AText, "What it decides, as the competence table names it. Default: its id."),
            new("matterAt", AText, "The path to the organisation for which the competence table is read."),
            new("feeds", Feeds, "The figure that its cases count towards."),
            new("request", AFlag, "Its cases are requests, whose questions an officer writes."),
            new("terms", TermsByName, "Named computations, read as terms.<name>."),
            new("termNames", MapOf(Closed(Label)), "Labels of the named values in the designer."),
            new("rulesOn", ListOf(RulesOnDay), "Rules that are looked up as of a date other than the event date."),
            new("dossier", ListOf(ADossierLine), "The checklist of papers."),
            new("papers", ListOf(APaper), "The papers that are printed from steps."),
            new("spans", ListOf(DeadlineFormat.ASpan), "Deadlines over several steps."),
            new("related", ListOf(RelatedCases), "Other cases that conditions can refer to."),
            new("interrupts", ListOf(AnInterrupt), "Events that can interrupt a case at any time."),
            new("overrides", Anything, "Rules that an import has left in the draft.")
        );

    private static ObjectShape English =>
        Closed(new("name", AText, "Its name."), new("description", AText, "What it is for."));

    private static ObjectShape Start =>
        Closed(
            new("who", Assignees, "Who may open a case."),
            new("for", Texts, "The subjects to offer: types of organisations, or states or posts of members."),
            new("single", AFlag, "A subject has one open case at a time. Default: true."),
            new("asks", LocalizedText, "The label for an applicant's name."),
            new("byOrder", AFlag, "It stays disabled until an administrator records an authorisation."),
            new("every", Every, "A subject has one case in each period."),
            new("daily", Daily, "A daily job opens cases for members."),
            new("openings", ListOf(AnOpening), "Cases that open automatically.")
        );

    private static ObjectShape Every => TextOr(Required("rule", AText, "The rule that lists the dates of the rounds."));

    private static ObjectShape Daily =>
        Closed(
            Required("members", ACondition, "For whom a case opens."),
            Required("on", ATerm, "The opening date."),
            new("once", Texts, "The paths that identify each occurrence.")
        );

    private static ObjectShape AnOpening =>
        Closed(
            new("organisations", ACondition, "The organisations for which a case opens."),
            new("members", ACondition, "The members for whom a case opens."),
            new("records", AText, "One case opens for each record of this kind."),
            new("every", Every, "month, quarter, half-year, year, or a rule."),
            Required("on", ATerm, "The opening date."),
            new("planned", ATerm, "The planned date."),
            new("closes", ATerm, "The last date for entry."),
            new("minDays", AText, "A rule: for how many days of the period a subject must be in scope."),
            new("once", ListOf(ATerm), "The values that identify each occurrence."),
            new("alert", Alert, "An email after several periods without an entry."),
            new("suggest", Suggestion, "Suggests the case instead of opening it.")
        );

    private static ObjectShape Alert =>
        Closed(new("after", AText, "The rule with the number of periods."), new("to", Assignees, "The recipients."));

    private static ObjectShape Suggestion =>
        Closed([
            .. Label,
            Required("to", Assignees, "Who gets the suggestion."),
            new("data", TermsByName, "Prefilled values for the first form."),
        ]);

    private static ObjectShape ASituation =>
        Closed([
            .. IdAndLabel,
            new("follows", LocalizedText, "What happens next."),
            new("needs", LocalizedText, "What the user needs before starting."),
            new("words", AText, "Search keywords."),
            new("icon", AText, "The name of an icon."),
            new("order", ANumber, "Lower numbers come first."),
            new("data", Anything, "Prefilled values for the first form."),
        ]);

    private static ObjectShape AnAccessPolicy =>
        Closed(
            new("never", Texts, "Paths to people who are always denied access."),
            new("knows", MapOf(Texts), "By step: paths to people who have access during that step."),
            new("sees", MapOf(Texts), "By step: the only other steps that its assignee can read."),
            new("afterClose", AText, "A rule: for how long a closed case stays readable."),
            new("personnel", AFlag, "The case is a personnel matter.")
        );

    private static ObjectShape Feeds =>
        Closed(
            new("figure", AText, "The id of the figure."),
            new("counts", AText, "The outcome or campaign result that counts."),
            new("leavesOut", AText, "The result of cases that are not counted.")
        );

    private static ObjectShape RulesOnDay =>
        Closed(new("rules", Texts, "Ids of rules, such as rating.*"), Required("on", ATerm, "The date."));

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
            .. PaperProperties,
            new("of", Texts, "The steps and interrupts from which it is printed."),
            new("outcomes", Texts, "It is printed only for these outcomes."),
            new("needs", AText, "It is printed only if this field of its step has a value."),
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
            new("consequence", LocalizedText, "What happens next."),
            new("who", Assignees, "Who may raise it."),
            new("at", Texts, "It applies only while the case waits at one of these steps."),
            new("after", AText, "It applies only after this step."),
            new("before", AText, "It applies only before this step is completed."),
            new("when", ACondition, "It applies only while this holds."),
            new("fields", FormFormat.Fields, "Fields in addition to the reason and date."),
            new("checks", FormFormat.FormChecks, "What its form must satisfy."),
            new("goTo", AText, "The step at which the case continues."),
            new("scope", OneOf("case", "branch"), "With branch, only the branch that contains goTo is closed."),
            new("lapse", Texts, "The dossier codes that become invalid."),
            new("document", AText, "The code of the letter that goes out with it."),
            new("suspendsUntil", ATerm, "The case is suspended until this date."),
            new("takesOver", AFlag, "Whoever raises it decides the matter from then on."),
            new("byRegister", AFlag, "Triggered by a change in the register."),
            new("opens", Sequels, "Opens cases of other procedures."),
            new("effects", EffectFormat.Effects, "Changes the register."),
        ]);
}
