using Mono.Cecil;
using Procedures.Api.Application;
using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Demo;
using Procedures.Api.Host.Timers;
using Procedures.Api.OfficeFiles.Isolation;
using Procedures.Api.OfficeFiles.Texts;
using Procedures.Api.Portal;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Quartz;

namespace Procedures.Api.Tests.WholeSystem.Architecture;

/// <summary>Finds new code through which a stored item could stop the host.</summary>
public sealed class IsolationTests
{
    private static readonly Type[] OfEachLayerAbove =
    [
        typeof(IDatabase),
        typeof(ApplicationRegistration),
        typeof(PortalPage),
        typeof(Program),
    ];

    [Fact]
    public void Only_a_job_of_the_parser_process_reaches_a_parser_of_PDF_or_Word_files()
    {
        var calls = OfEachLayerAbove.Append(typeof(ParserJob)).SelectMany(CallsIn).ToArray();
        var callers = calls.ToLookup(call => call.Called, call => call.Caller);
        var parsing = calls.Where(call => call.IsParser).Select(call => call.Caller).ToHashSet();
        parsing.Add(typeof(WordText).FullName!);
        for (var open = new Queue<string>(parsing); open.TryDequeue(out var type); )
            foreach (var caller in callers[type].Where(parsing.Add))
                open.Enqueue(caller);

        parsing.ShouldContain(typeof(PdfText).FullName);
        // the other layers cannot call an internal type of OfficeFiles
        parsing.Where(name => typeof(ParserJob).Assembly.GetType(name) is not { IsVisible: false }).ShouldBeEmpty();
    }

    [Fact]
    public void Every_job_and_loop_reports_its_failures()
    {
        var types = OfEachLayerAbove.SelectMany(type => type.Assembly.GetTypes()).Where(type => !type.IsAbstract);
        var unwatched = types
            .Where(type => type.IsAssignableTo(typeof(IJob)) || type.IsAssignableTo(typeof(RepeatedWork)))
            .Where(type =>
                !type.GetConstructors()[0].GetParameters().Any(service => service.ParameterType == typeof(Quarantine))
            );

        unwatched
            .Select(type => type.Name)
            .ShouldBeSubsetOf([
                // it only wakes a loop
                nameof(RecountJob),
                // it runs only in the demo
                nameof(DemoOutbox),
                // these record a damaged item themselves, and show it where it is missed
                nameof(EarlierRegulations),
                "ReportIndexService",
            ]);
    }

    /// <summary>All calls between outermost types, except those of a job's Run.</summary>
    private static List<(string Caller, string Called, bool IsParser)> CallsIn(Type ofLayer)
    {
        using var module = ModuleDefinition.ReadModule(ofLayer.Assembly.Location);
        return
        [
            .. from type in module.GetTypes()
            let isJob = type.BaseType?.Name == typeof(ParserJob<>).Name
            from method in type.Methods
            where method.HasBody && !(isJob && method.Name == nameof(TextJob.Run))
            from called in method.Body.Instructions.Select(instruction => instruction.Operand).OfType<MethodReference>()
            select (OutermostOf(type), OutermostOf(called.DeclaringType), IsParser(called)),
        ];
    }

    private static string OutermostOf(TypeReference type) => type.GetElementType().FullName.Split('/')[0];

    /// <summary>PDFsharp and OpenXml also write our papers, so only their readers count. PdfPig also reads our own fonts.</summary>
    private static bool IsParser(MethodReference method)
    {
        var type = method.DeclaringType.FullName;
        var isOfFonts =
            type.StartsWith("UglyToad.PdfPig.Fonts.", StringComparison.Ordinal)
            || type.StartsWith("UglyToad.PdfPig.Core.", StringComparison.Ordinal);
        return (type.StartsWith("UglyToad.", StringComparison.Ordinal) && !isOfFonts)
            || type is "PdfSharp.Pdf.IO.PdfReader" or "PdfSharp.Drawing.XPdfForm"
            || (
                type.StartsWith("DocumentFormat.OpenXml.Packaging.", StringComparison.Ordinal)
                && method.Name is "Open" or "CreateFromTemplate" or "FromFlatOpcString" or "FromFlatOpcDocument"
            );
    }
}
