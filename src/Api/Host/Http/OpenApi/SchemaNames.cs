using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Leading.UnitFollowUps;
using Procedures.Api.Application.Rules;
using Procedures.Api.Host.Endpoints.Reports.Leading;
using Procedures.Api.Host.Endpoints.Rules;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>Clients were generated from the released names of the API's schemas, so a type that is renamed keeps its schema's name.</summary>
internal static class SchemaNames
{
    private const string PagePrefix = "PageOf";

    private static readonly Dictionary<string, string> Released = new()
    {
        [nameof(AccessLogEntryView)] = "LookView",
        [nameof(AuditLogEntryView)] = "ProtocolView",
        [nameof(BulkCompletionItem)] = "TogetherItem",
        [nameof(BulkCompletionRowView)] = "TogetherRowView",
        [nameof(BulkCompletionView)] = "TogetherView",
        [nameof(BulkLineView)] = "TogetherLineView",
        [nameof(CaseAccessView)] = "CircleView",
        [nameof(ContentFieldView)] = "ToldFieldView",
        [nameof(ContentFileView)] = "ToldFileView",
        [nameof(ContentRoundView)] = "ToldRoundView",
        [nameof(ContentRowView)] = "ToldRowView",
        [nameof(ContentStepView)] = "ToldStepView",
        [nameof(ContentSubjectView)] = "ToldSubjectView",
        [nameof(ContentValueView)] = "ToldValueView",
        [nameof(FigureFollowUpPreview)] = "FigureUrgingPreview",
        [nameof(FigureFollowUpRequest)] = "FigureUrgingRequest",
        [nameof(FlowchartNote)] = "FlowchartTold",
        [nameof(FollowUp)] = "Urging",
        [nameof(FollowUpPreview)] = "UrgingPreview",
        [nameof(FollowUpReceiver)] = "UrgingReceiver",
        [nameof(FollowUpTally)] = "UrgingTally",
        [nameof(FollowedUpFigure)] = "UrgedFigure",
        [nameof(OverdueTaskEndpoints.FollowUpReplyRequest)] = "AnswerUrgingRequest",
        [nameof(OverdueTaskEndpoints.FollowUpsSentView)] = "UrgedView",
        [nameof(OverdueTaskEndpoints.OverdueFollowUpRequest)] = "UrgeRequest",
        [nameof(OverrideCaseView)] = "OwnCaseView",
        [nameof(OverrideChangedView)] = "OwnChangedView",
        [nameof(OverrideDetailView)] = "OwnThingView",
        [nameof(OverrideEntryView)] = "OwnEntryView",
        [nameof(OverrideFileRequest)] = "OwnFileRequest",
        [nameof(OverrideFormView)] = "OwnFormView",
        [nameof(OverrideItemView)] = "OwnItemView",
        [nameof(OverrideKindView)] = "OwnKindView",
        [nameof(OverrideLineView)] = "OwnLineView",
        [nameof(OverrideMoveView)] = "OwnMoveView",
        [nameof(OverridePeriodView)] = "OwnStretchView",
        [nameof(OverridePreview)] = "OwnPreview",
        [nameof(OverrideProblemView)] = "OwnProblemView",
        [nameof(OverrideRequest)] = "OwnRequest",
        [nameof(OverrideTableView)] = "OwnTableView",
        [nameof(OverrideUseView)] = "OwnUseView",
        [nameof(OverridesImported)] = "OwnTaken",
        [nameof(ReceivedFollowUp)] = "OwnUrging",
        [nameof(SetupStepView)] = "BeginLineView",
    };

    public static string? Of(JsonTypeInfo type)
    {
        if (OpenApiOptions.CreateDefaultSchemaReferenceId(type) is not { } name)
            return null;
        var prefix = name.StartsWith(PagePrefix, StringComparison.Ordinal) ? PagePrefix : "";
        return prefix + Of(name[prefix.Length..]);
    }

    public static string Of(string typeName) => Released.GetValueOrDefault(typeName, typeName);
}
