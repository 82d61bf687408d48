using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds a rule whose current value is our own assumption. Nobody has confirmed it, but it will decide cases.</summary>
internal sealed class AssumedRule : DefinitionCheck
{
    public override string Id => "assumed-rule";

    internal override bool OnlyWarns => true;

    internal override bool IsAboutOffice => true;

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing) =>
        UnknownRule
            .Named(drawing)
            .Distinct()
            .Select(each => (each.Node, each.Path, Value: drawing.Facts.Rule(each.Rule)))
            .Where(each => each.Value?.State == Confidence.Assumed)
            .Select(each =>
                Warning(
                    each.Node,
                    each.Path,
                    $"{At(drawing, each.Node).Vi} dùng giá trị giả định, chờ xác nhận: {each.Value!.Vi}.",
                    $"{At(drawing, each.Node).En} uses an assumed value, to be confirmed: {each.Value.En}."
                )
            );
}
