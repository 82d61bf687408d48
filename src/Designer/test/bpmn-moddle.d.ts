declare module 'bpmn-moddle' {
  export class BpmnModdle {
    fromXML(xml: string): Promise<{ rootElement: unknown; warnings: unknown[] }>;
    toXML(root: unknown, options: { format: boolean }): Promise<{ xml: string }>;
  }
}
