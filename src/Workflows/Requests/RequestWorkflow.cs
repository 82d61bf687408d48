using System.Collections.Frozen;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>Gives the steps of a request and of its answers their behaviour, and builds the workflow of an answer.</summary>
public static class RequestWorkflow
{
    private const string Template = "answer-workflow.json",
        AllAnswered = "all-answered";

    /// <summary>
    /// Returns the workflow as one case sees it. The form of an answer gets a field for each question. Any other workflow stays as it is.
    /// </summary>
    public static Definition ForCase(this Definition definition, CaseState? @case)
    {
        if (
            @case is null
            || definition.RequestRole is not RequestRole.Answers
            || definition.Nodes.GetValueOrDefault(RequestSteps.Answer) is not AnswerStep { HasQuestions: false } step
        )
            return definition;
        var asked = step.WithQuestions(AskedValues.QuestionsOf(@case));
        return definition with
        {
            Nodes = definition.Nodes.ToFrozenDictionary(
                node => node.Key,
                node => node.Key == step.Id ? asked : node.Value
            ),
        };
    }

    /// <summary>Reads the procedure's property "request". A workflow that asks needs the steps that the code relies on.</summary>
    internal static RequestRole? ReadRole(Source request, ProcedureHead head, IReadOnlyDictionary<string, Node> nodes)
    {
        if (!request.Flag)
            return null;
        if (head.Id.Contains(ProcedureHead.StepSeparator, StringComparison.Ordinal))
            return RequestRole.Answers;
        if (
            nodes.GetValueOrDefault(RequestSteps.Ask) is Intake form
            && form.Field(RequestFields.Questions) is { Required: true }
            && form.Field(RequestFields.Due) is { Required: true }
            && nodes.GetValueOrDefault(RequestSteps.Collect) is Consultation { AtOnce: true }
        )
            return RequestRole.Asks;
        request.ReportError(
            "Yêu cầu báo cáo phải giữ bước soạn yêu cầu, với câu hỏi và hạn bắt buộc, và bước các đơn vị trả lời tự chạy.",
            "A request must keep its first form, with the questions and the deadline required, and its automatic consultation."
        );
        return null;
    }

    /// <summary>Returns a step of a workflow that has a <see cref="RequestRole"/>.</summary>
    internal static HumanStep Adapt(HumanStep step, RequestRole role, ProcedureHead head) =>
        (role, step) switch
        {
            (RequestRole.Asks, Intake { Id: RequestSteps.Ask } form) => new RequestIntake(form),
            (RequestRole.Asks, Consultation { Id: RequestSteps.Collect } consultation) => CreateCollection(
                consultation,
                head.ForStep(step.Id)
            ),
            (RequestRole.Answers, TaskStep { Id: RequestSteps.Answer } form) => new AnswerStep(form),
            (RequestRole.Answers, Consultation passing) => new RequestCollection(passing, head.Id, answer: null),
            _ => step.InProcedure(head),
        };

    private static RequestCollection CreateCollection(Consultation consultation, ProcedureHead head) =>
        new(
            consultation,
            head.Id,
            WorkflowDocument.Parse(BuildAnswerWorkflow(consultation, head).ToJsonString()).ToDefinition()
        );

    /// <summary>The consultation says who answers, who is reminded, and which fields follow the questions.</summary>
    private static JsonNode BuildAnswerWorkflow(Consultation consultation, ProcedureHead head)
    {
        using var template = typeof(RequestWorkflow).Assembly.GetManifestResourceStream(Template)!;
        var workflow = JsonNode.Parse(template)!;
        workflow["id"] = head.VersionId;
        workflow["definitionId"] = head.Id;
        workflow["version"] = head.Version;
        workflow["customProperties"]!["procedure"]!["prefix"] = head.Prefix;
        workflow["customProperties"]!["procedure"]!["class"] = head.Class;
        var steps = workflow["root"]!["activities"]!
            .AsArray()
            .ToDictionary(step => (string)step!["id"]!, step => step!);
        foreach (var form in new[] { steps[RequestSteps.Answer], steps[RequestSteps.SumUp] })
        {
            form["who"] = AnswerWorkflow.RespondentsOf(consultation.Asked);
            form["deadline"]!["ladder"] = consultation.Asked.Ladder;
            var fields = (form["fields"] ??= new JsonArray()).AsArray();
            foreach (var field in consultation.Asked.Fields)
                fields.Add(field?.DeepClone());
        }
        steps[RequestSteps.Below]["deadline"] = consultation.AnswerWithin;
        steps[AllAnswered]["to"] = AnswerWorkflow.RespondentsOf(consultation.Asked);
        return workflow;
    }
}
