using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>Reads the compiled program, to compare what it can do with what the API's document says.</summary>
internal sealed class CompiledCode : IDisposable
{
    private readonly ModuleDefinition[] modules;

    public CompiledCode(params string[] assemblies)
    {
        var files = assemblies.Select(name => Path.Combine(AppContext.BaseDirectory, $"{name}.dll"));
        modules = [.. files.Select(file => ModuleDefinition.ReadModule(file))];
        var types = modules.SelectMany(module => module.GetTypes());
        Methods = [.. types.SelectMany(type => type.Methods).Where(method => method.HasBody)];
    }

    public MethodDefinition[] Methods { get; }

    /// <summary>The methods that call one of this name: directly, through others, or in a lambda.</summary>
    public HashSet<MethodDefinition> CallersOf(string name)
    {
        var callees = Methods.ToDictionary(method => method, method => CalleesOf(method).ToArray());
        var callers = new HashSet<MethodDefinition>();
        int known;
        do
        {
            known = callers.Count;
            var more = Methods.Where(method =>
                callees[method].Any(callee => callee.Name == name || callers.Contains(callee))
            );
            callers.UnionWith([.. more]);
        } while (callers.Count > known);
        return callers;
    }

    /// <summary>The string literals that reach a parameter of a type's constructors, also through the parameters of helpers.</summary>
    public SortedSet<string> LiteralsPassedTo(Type type, string parameterName)
    {
        var constructors = Methods.Where(method =>
            method.IsConstructor && method.DeclaringType.FullName == type.FullName
        );
        var parameters = constructors.SelectMany(constructor => constructor.Parameters);
        var wanted = parameters.Where(parameter =>
            parameterName.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase)
        );
        var arguments = Methods.SelectMany(ArgumentsIn).ToLookup(argument => (argument.Callee.Name, argument.Index));

        var waiting = new Queue<ParameterDefinition>(wanted);
        var seen = waiting.ToHashSet();
        var literals = new SortedSet<string>(StringComparer.Ordinal);
        while (waiting.TryDequeue(out var parameter))
        {
            var method = (MethodReference)parameter.Method;
            var sources = arguments[(method.Name, parameter.Index)]
                .Where(argument => argument.Callee.FullName == method.FullName)
                .Select(argument => argument.Source)
                .ToArray();
            literals.UnionWith(sources.OfType<string>());
            foreach (var passedOn in sources.OfType<ParameterDefinition>().Where(seen.Add))
                waiting.Enqueue(passedOn);
        }
        return literals;
    }

    public void Dispose()
    {
        foreach (var module in modules)
            module.Dispose();
    }

    private static IEnumerable<MethodDefinition> CalleesOf(MethodDefinition method)
    {
        var operands = method.Body.Instructions.Select(instruction => instruction.Operand);
        var ownCalls = operands.OfType<MethodReference>().Where(callee => callee.DeclaringType.Scope == method.Module);
        // the body of an async method is in a class of its own
        var machines = method
            .CustomAttributes.Where(attribute => attribute.AttributeType.Name == "AsyncStateMachineAttribute")
            .Select(attribute => ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve());
        return ownCalls
            .Select(callee => callee.Resolve())
            .OfType<MethodDefinition>()
            .Concat(machines.SelectMany(machine => machine.Methods));
    }

    /// <summary>Follows the evaluation stack, and gives each literal or own parameter that the method passes to a call.</summary>
    private static IEnumerable<(MethodReference Callee, int Index, object Source)> ArgumentsIn(MethodDefinition method)
    {
        // each place on the stack holds all values that some branch leaves there
        var stack = new List<object[]>();
        var jumps = new Dictionary<Instruction, List<object[]>>();
        foreach (var instruction in method.Body.Instructions)
        {
            if (jumps.TryGetValue(instruction, out var jumped))
                stack = Merged(jumped, stack);
            var call =
                instruction.OpCode.FlowControl == FlowControl.Call ? instruction.Operand as MethodReference : null;
            var count = Math.Min(stack.Count, Pops(instruction, call));
            var taken = stack[^count..];
            stack.RemoveRange(stack.Count - count, count);

            if (call is not null && taken.Any(sources => sources.Length > 0))
            {
                var arguments = taken.TakeLast(call.Parameters.Count).Index();
                foreach (var (index, sources) in arguments)
                foreach (var source in sources)
                    yield return (call, index, source);
            }
            var pushed =
                instruction.OpCode.Code == Code.Dup ? taken.FirstOrDefault([]) : SourcesOf(instruction, method);
            stack.AddRange(Enumerable.Repeat(pushed, Pushes(instruction, call)));

            var targets = instruction.Operand is Instruction single ? [single] : instruction.Operand as Instruction[];
            foreach (var target in targets ?? [])
                jumps[target] = Merged(stack, jumps.GetValueOrDefault(target, []));
            if (instruction.OpCode.FlowControl is FlowControl.Branch or FlowControl.Return or FlowControl.Throw)
                stack = [];
        }
    }

    private static List<object[]> Merged(List<object[]> stack, List<object[]> other) =>
        [.. stack.Select((sources, place) => sources.Union(other.ElementAtOrDefault(place) ?? []).ToArray())];

    private static object[] SourcesOf(Instruction instruction, MethodDefinition method)
    {
        if (instruction.OpCode.Code is Code.Ldstr or Code.Ldarg or Code.Ldarg_S)
            return [instruction.Operand];
        if (instruction.OpCode.Code is < Code.Ldarg_0 or > Code.Ldarg_3)
            return [];
        var index = instruction.OpCode.Code - Code.Ldarg_0 - (method.HasThis ? 1 : 0);
        return index < 0 ? [] : [method.Parameters[index]];
    }

    private static int Pops(Instruction instruction, MethodReference? call)
    {
        if (call is null)
            return CountOf(instruction.OpCode.StackBehaviourPop);
        var takesInstance = call.HasThis && instruction.OpCode.Code != Code.Newobj;
        return call.Parameters.Count + (takesInstance ? 1 : 0);
    }

    private static int Pushes(Instruction instruction, MethodReference? call)
    {
        if (call is null || instruction.OpCode.Code == Code.Newobj)
            return CountOf(instruction.OpCode.StackBehaviourPush);
        // an init accessor returns void with a modifier
        return call.ReturnType.GetElementType().MetadataType == MetadataType.Void ? 0 : 1;
    }

    /// <summary>A name such as Popref_popi has one part for each value.</summary>
    private static int CountOf(StackBehaviour behaviour) =>
        behaviour is StackBehaviour.Pop0 or StackBehaviour.Push0 ? 0 : behaviour.ToString().AsSpan().Count('_') + 1;
}
