using Procedures.Steps;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A random workflow of tasks, branches and parallel paths, and the edits that an administrator might make to it.</summary>
internal sealed class EditableWorkflow
{
    /// <summary>Fields hold a number below this one.</summary>
    public const int Values = 10;

    private readonly Random random;
    private readonly List<Block> main = [];
    private int lastId;

    private abstract record Block(string Id)
    {
        public List<List<Block>> Paths { get; } = [];
    }

    /// <param name="Fields">by id: whether the field is required</param>
    private sealed record TaskBlock(string Id, Dictionary<string, bool> Fields) : Block(Id);

    private sealed record BranchBlock(string Id) : Block(Id)
    {
        public required string Reads { get; set; }
        public required int Limit { get; set; }
    }

    private sealed record ParallelBlock(string Id, JoinMode Mode) : Block(Id);

    public EditableWorkflow(Random random)
    {
        this.random = random;
        main.AddRange([NewTask(), NewTask(), NewTask()]);
        for (var edits = 0; edits < 6; edits++)
            Edit();
    }

    public void Edit()
    {
        var path = Pick([.. PathsIn(main)]);
        // the first step stays first, so that every branch has a field to read
        var at = random.Next(path == main ? 1 : 0, path.Count + 1);
        var existing = path.ElementAtOrDefault(at);
        switch (random.Next(9), existing)
        {
            case (0, _):
                Pick([.. Blocks.OfType<TaskBlock>()]).Fields[NewId("f")] = random.Next(2) == 0;
                break;
            case (1, _):
                path.Insert(
                    at,
                    new BranchBlock(NewId("if"))
                    {
                        Reads = FieldBefore(path, at),
                        Limit = random.Next(Values),
                        Paths =
                        {
                            new() { NewTask() },
                            new(),
                        },
                    }
                );
                break;
            case (2 or 3, BranchBlock branch):
                branch.Limit = random.Next(Values);
                break;
            case (4 or 5, BranchBlock branch):
                var reader = (TaskBlock)main[0];
                var field = NewId("f");
                reader.Fields[field] = random.Next(2) == 0;
                branch.Reads = $"{reader.Id}.{field}";
                break;
            case (2 or 3, ParallelBlock parallel):
                parallel.Paths.Add([NewTask()]);
                break;
            case (2, not null):
                var mode = Pick([JoinMode.WaitAll, JoinMode.WaitAllActive]);
                path[at] = new ParallelBlock(NewId("fork"), mode)
                {
                    Paths =
                    {
                        new() { existing },
                        new() { NewTask() },
                    },
                };
                break;
            case (6 or 7, TaskBlock task)
                when path.Count > 1
                    && !Blocks
                        .OfType<BranchBlock>()
                        .Any(branch => branch.Reads.StartsWith($"{task.Id}.", StringComparison.Ordinal)):
                path.RemoveAt(at);
                var target = Pick([.. PathsIn(main)]);
                target.Insert(random.Next(target == main ? 1 : 0, target.Count + 1), task);
                break;
            default:
                path.Insert(at, NewTask());
                break;
        }
    }

    public WorkflowBuilder Draw()
    {
        var workflow = new WorkflowBuilder();
        foreach (var block in Blocks)
            Add(workflow, block);
        workflow.Finish("done");
        Connect(workflow, main, "done");
        return workflow;
    }

    private IEnumerable<Block> Blocks => PathsIn(main).SelectMany(path => path);

    private static IEnumerable<List<Block>> PathsIn(List<Block> path) =>
        path.SelectMany(block => block.Paths).SelectMany(PathsIn).Prepend(path);

    private string FieldBefore(List<Block> path, int at)
    {
        var task = Pick([.. path.Take(at).Prepend(main[0]).OfType<TaskBlock>()]);
        return $"{task.Id}.{Pick([.. task.Fields.Keys])}";
    }

    private TaskBlock NewTask() => new(NewId("t"), new() { [NewId("f")] = true });

    private string NewId(string prefix) => $"{prefix}{++lastId}";

    private T Pick<T>(T[] items) => items[random.Next(items.Length)];

    private static void Add(WorkflowBuilder workflow, Block block)
    {
        if (block is TaskBlock task)
        {
            var fields = task.Fields.Select(field => new
            {
                id = field.Key,
                type = "number",
                vi = field.Key,
                required = field.Value,
            });
            workflow.Task(task.Id, System.Text.Json.JsonSerializer.Serialize(new { fields }));
        }
        else if (block is BranchBlock branch)
        {
            workflow.Decision(
                branch.Id,
                $$"""{"field":"{{branch.Reads}}","op":"more-than","value":{{branch.Limit}}}"""
            );
        }
        else
        {
            workflow.Fork(block.Id, [.. block.Paths.Select((_, index) => $"p{index}")]);
            workflow.Join($"{block.Id}-join", ((ParallelBlock)block).Mode);
        }
    }

    /// <summary>Returns the first node of the path.</summary>
    private static string Connect(WorkflowBuilder workflow, List<Block> path, string next)
    {
        foreach (var block in Enumerable.Reverse(path))
        {
            if (block is BranchBlock)
            {
                workflow.Line(block.Id, "True", Connect(workflow, block.Paths[0], next));
                workflow.Line(block.Id, "False", Connect(workflow, block.Paths[1], next));
            }
            else if (block is ParallelBlock parallel)
            {
                foreach (var (index, branch) in parallel.Paths.Index())
                {
                    // a join that counts its lines needs exactly one from each branch
                    var end = $"{block.Id}-end{index}";
                    workflow.Join(end).Line(end, "Done", $"{block.Id}-join");
                    workflow.Line(block.Id, $"p{index}", Connect(workflow, branch, end));
                }
                workflow.Line($"{block.Id}-join", "Done", next);
            }
            else
            {
                workflow.Line(block.Id, "done", next);
            }
            next = block.Id;
        }
        return next;
    }
}
